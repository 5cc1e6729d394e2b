# Runs all checks in the container that .ci/run expects: Debian, as root. The workflows weekly and release call it with
# `all`, which adds the checks that take too long for every change.
name: check

on:
  push:
    branches: [main]
  pull_request:
  workflow_call:
    inputs:
      all:
        type: boolean
        default: false

permissions:
  contents: read

# In a called workflow, `github.workflow` is the caller's name. So two callers don't cancel each other's checks.
concurrency:
  group: check-${{ github.workflow }}-${{ github.event_name }}-${{ github.ref }}
  cancel-in-progress: true

jobs:
  check:
    runs-on: ubuntu-24.04
    container: rust:1.100.1-bookworm
    timeout-minutes: 150 # a private repository has two cores, and its first run has no cache
    env:
      CARGO_TERM_COLOR: always
      HOME: /root # GitHub's default has none of the files that rustup and Chromium need
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      # The container runs as root in a folder of the runner's user, and git refuses to work in another user's folder.
      - run: git config --global --add safe.directory "$GITHUB_WORKSPACE"
      - uses: actions/setup-node@8fccf151e3ba8038c300f83b40c8fd1e94f9c5ce # v7.2.0
        with:
          node-version: 26
          package-manager-cache: false
      # Caches the compiled dependencies and tools until a lock file changes.
      - uses: actions/cache@55cc8345863c7cc4c66a329aec7e433d2d1c52a9 # v6.1.0
        with:
          path: |
            /usr/local/cargo/bin
            /usr/local/cargo/registry
            /usr/local/cargo/.crates.toml
            /usr/local/cargo/.crates2.json
            .tools
            target
          key: check-${{ hashFiles('Cargo.lock', 'Trunk.toml', 'rust-toolchain.toml') }}
          restore-keys: check-
      - run: .ci/run ${{ inputs.all && '--all' || '' }}

  # Checks licences, and security advisories from a downloaded database.
  dependencies:
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - uses: actions/cache@55cc8345863c7cc4c66a329aec7e433d2d1c52a9 # v6.1.0
        with:
          path: |
            ~/.cargo/bin/cargo-deny
            ~/.cargo/registry
          key: deny-0.22.3
      - run: command -v cargo-deny || cargo install --locked cargo-deny@0.22.3
      - run: for manifest in Cargo.toml benches/Cargo.toml fuzz/Cargo.toml; do cargo deny --manifest-path "$manifest" check licenses bans sources; done
      # A new advisory is reported, but doesn't block a change.
      - run: for manifest in Cargo.toml benches/Cargo.toml fuzz/Cargo.toml; do cargo deny --manifest-path "$manifest" check advisories; done
        continue-on-error: true
