# Runs the stages of `.ci/run` in parallel jobs, and checks the library without the `full` feature and for other systems.
name: Test

on:
  push:
    branches: [main]
  pull_request:
  workflow_dispatch:
  workflow_call:

permissions:
  contents: read

jobs:
  test:
    name: ${{ matrix.name }}
    # This image includes Chrome, chromedriver and Firefox.
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    strategy:
      fail-fast: false
      matrix:
        include:
          - name: readme
            task: test
          - name: host
            task: ci --only unit
          - name: browsers
            task: ci --only chromium --only firefox
          - name: lints
            task: >-
              ci --keep-going --only format --only licenses --only lint-js --only lint --only lint-wasm
              --only docs
          # Type checks for macOS and Windows, and the command's tests under Wine.
          - name: systems
            task: ci --only systems --only wine
    steps:
      - uses: actions/checkout@v5
      - run: rustup toolchain install
      - uses: actions/setup-node@v6
        with:
          node-version-file: tests/javascript/package.json
      - uses: Swatinem/rust-cache@v2
        with:
          key: ${{ matrix.name }}
          cache-directories: ~/.cache/paxoscope/tools
      - run: cargo xtask ${{ matrix.task }}
