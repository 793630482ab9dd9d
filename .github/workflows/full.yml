# Runs the long sweeps every week.
name: Full

on:
  schedule:
    - cron: "17 2 * * 0"
  workflow_dispatch:

permissions:
  contents: read

jobs:
  full:
    # This image includes Chrome, chromedriver, Firefox and npm.
    runs-on: ubuntu-24.04
    timeout-minutes: 360
    env:
      CARGO_INCREMENTAL: 0
    steps:
      - uses: actions/checkout@v5
      - run: rustup toolchain install
      - uses: actions/setup-node@v6
        with:
          node-version-file: tests/javascript/package.json
      - uses: Swatinem/rust-cache@v2
      - run: cargo xtask test --full --keep-going
