# A tag such as v0.1.0 makes a release: the command line for each system with the page in it, the page as an archive
# and as one file, and the npm package. Started by hand it makes all of these and publishes nothing.
# The steps are in xtask/src/release.rs, where the tests rehearse them.
name: release

on:
  push:
    tags: ["v*"]
  workflow_dispatch:

permissions:
  contents: read

env:
  TAG: ${{ github.ref_type == 'tag' && github.ref_name || '' }}

defaults:
  run:
    shell: bash

jobs:
  check:
    uses: ./.github/workflows/check.yml
    with:
      all: true

  page:
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
          fetch-depth: 0 # for the upgrade from the latest release
      - run: rustup toolchain install
      - uses: actions/setup-node@8fccf151e3ba8038c300f83b40c8fd1e94f9c5ce # v7.2.0
        with:
          node-version: 26
          package-manager-cache: false
      - run: cargo xtask release pack "$TAG"
      - uses: actions/upload-artifact@cf430e030ddbb5b0abf93d22962f4752f3646cd9 # v7.0.2
        with:
          name: packed
          path: target/release-files

  # From the packed crate, as `cargo install` compiles it, so that the page is in each program.
  program:
    needs: page
    strategy:
      fail-fast: false
      matrix:
        include:
          - { system: ubuntu-24.04, name: linux-x86_64, target: x86_64-unknown-linux-musl }
          - { system: ubuntu-24.04-arm, name: linux-aarch64, target: aarch64-unknown-linux-musl }
          - { system: macos-15, name: macos-aarch64, target: aarch64-apple-darwin }
          - { system: macos-15-intel, name: macos-x86_64, target: x86_64-apple-darwin }
          # A clean Windows lacks VCRUNTIME140.dll, so the C runtime is linked in.
          - { system: windows-2025, name: windows-x86_64, target: x86_64-pc-windows-msvc, flags: -Ctarget-feature=+crt-static }
    runs-on: ${{ matrix.system }}
    timeout-minutes: 45
    env:
      NAME: ${{ matrix.name }}
      TARGET: ${{ matrix.target }}
      RUSTFLAGS: ${{ matrix.flags }}
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - run: rustup toolchain install
      - uses: actions/download-artifact@9000827ccba6bdab643e8b6fd33ac0654aef8333 # v8.0.2
        with:
          name: packed
          path: target/release-files
      - run: cargo xtask release program "$NAME" "$TARGET"
      - uses: actions/upload-artifact@cf430e030ddbb5b0abf93d22962f4752f3646cd9 # v7.0.2
        with:
          name: ${{ matrix.name }}
          path: target/release-files/raftarium-${{ matrix.name }}.tar.gz

  publish:
    if: github.ref_type == 'tag'
    needs: [check, program]
    runs-on: ubuntu-24.04
    timeout-minutes: 10
    permissions:
      contents: write
    env:
      GH_TOKEN: ${{ github.token }}
      GH_REPO: ${{ github.repository }}
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - run: rustup toolchain install
      - uses: actions/download-artifact@9000827ccba6bdab643e8b6fd33ac0654aef8333 # v8.0.2
        with:
          merge-multiple: true
          path: target/release-files
      - run: cargo xtask release publish "$TAG"
