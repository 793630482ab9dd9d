# Publishes a release for a tag such as v0.1.0: the page, the single-file page and the command for three systems.
name: Release

on:
  push:
    tags: ["v*"]

permissions:
  contents: read

defaults:
  run:
    shell: bash

jobs:
  test:
    uses: ./.github/workflows/test.yml

  page:
    runs-on: ubuntu-latest
    steps:
      - uses: actions/checkout@v5
      - name: Check that the tag matches Cargo.toml
        run: grep --line-regexp --fixed-strings "version = \"${GITHUB_REF_NAME#v}\"" Cargo.toml
      - run: rustup toolchain install
      - run: cargo xtask dist
      - uses: actions/upload-artifact@v6
        with:
          name: page
          path: dist

  # Every command embeds the same page.
  command:
    needs: page
    strategy:
      matrix:
        os: [macos-latest, windows-latest]
        container: [""]
        include:
          # An old glibc lets the binary run on more systems. The container keeps it when GitHub retires a runner image.
          - os: ubuntu-latest
            container: buildpack-deps:jammy
    runs-on: ${{ matrix.os }}
    container: ${{ matrix.container }}
    steps:
      - uses: actions/checkout@v5
      - uses: actions/download-artifact@v7
        with:
          name: page
          path: dist
      - name: Install rustup in the container
        if: matrix.container != ''
        run: |
          curl --proto '=https' --tlsv1.2 -sSf https://sh.rustup.rs | sh -s -- -y --default-toolchain none
          echo "$HOME/.cargo/bin" >> "$GITHUB_PATH"
      - run: rustup toolchain install
      - run: cargo xtask release --page dist
      - name: Keep one copy of the page's archives
        if: runner.os != 'Linux'
        run: rm target/release-page/paxoscope-[0-9]*
      - uses: actions/upload-artifact@v6
        with:
          name: release-${{ matrix.os }}
          path: target/release-page/paxoscope-*

  publish:
    needs: [test, command]
    runs-on: ubuntu-latest
    permissions:
      contents: write
    steps:
      - uses: actions/download-artifact@v7
        with:
          pattern: release-*
          merge-multiple: true
      - run: sha256sum paxoscope-* > SHA256SUMS
      - run: gh release create "$GITHUB_REF_NAME" paxoscope-* SHA256SUMS --verify-tag --generate-notes
        env:
          GH_TOKEN: ${{ github.token }}
          GH_REPO: ${{ github.repository }}
