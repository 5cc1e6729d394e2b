# A tag such as v0.1.0 makes a release: the command line for each system with the page in it, the page as an archive,
# and the npm package. Started by hand it makes all of these and publishes nothing.
name: release

on:
  push:
    tags: ["v*"]
  workflow_dispatch:

permissions:
  contents: read

jobs:
  page:
    runs-on: ubuntu-24.04
    timeout-minutes: 45
    steps:
      - uses: actions/checkout@de0fac2e4500dabe0009e67214ff5f5447ce83dd # v6.0.2
        with:
          persist-credentials: false
          fetch-depth: 0 # for the earlier releases
      - run: rustup toolchain install "$(sed -n 's/^channel = "\(.*\)"/\1/p' rust-toolchain.toml)" --profile minimal
      - run: cargo xtask upgrade
      - run: cargo xtask package
      - run: cargo xtask npm
      - run: |
          mkdir packed
          cp target/installed/package/*.crate packed/raftarium.crate
          cp target/npm/raftarium-*.tgz packed/
          mv dist raftarium-page
          tar -czf packed/raftarium-page.tar.gz raftarium-page
      - uses: actions/upload-artifact@b7c566a772e6b6bfb58ed0dc250532a479d7789f # v6.0.0
        with:
          name: packed
          path: packed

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
    defaults:
      run:
        shell: bash
    env:
      NAME: raftarium-${{ matrix.name }}
      TARGET: ${{ matrix.target }}
      RUSTFLAGS: ${{ matrix.flags }}
    steps:
      - uses: actions/download-artifact@37930b1c2abaa49bbe596cd826c3c89aef350131 # v7.0.0
        with:
          name: packed
      - run: |
          tar -xzf raftarium.crate
          mv raftarium-[0-9]* source
          version=$(sed -n 's/^rust-version = "\(.*\)"/\1/p' source/Cargo.toml)
          rustup toolchain install "$version" --profile minimal --target "$TARGET"
          rustup default "$version"
      - run: cargo install --locked --path source --target "$TARGET" --root "$NAME"
      - name: It runs, and shows the page
        run: |
          "$NAME/bin/raftarium" --version
          echo 'expect safe' | "$NAME/bin/raftarium" run -
          "$NAME/bin/raftarium" open --no-browser &
          curl --silent --fail --retry 10 --retry-connrefused http://127.0.0.1:7238/ | grep '<title>Raftarium</title>'
          kill $!
      - run: |
          mkdir made
          mv "$NAME"/bin/* "$NAME"
          rm -r "$NAME/bin" "$NAME"/.crates*
          cp source/LICENSE-* "$NAME"
          tar -czf "made/$NAME.tar.gz" "$NAME"
      - uses: actions/upload-artifact@b7c566a772e6b6bfb58ed0dc250532a479d7789f # v6.0.0
        with:
          name: ${{ matrix.name }}
          path: made

  publish:
    if: github.ref_type == 'tag'
    needs: program
    runs-on: ubuntu-24.04
    timeout-minutes: 10
    permissions:
      contents: write
    env:
      GH_TOKEN: ${{ github.token }}
      GH_REPO: ${{ github.repository }}
      TAG: ${{ github.ref_name }}
    steps:
      - uses: actions/download-artifact@37930b1c2abaa49bbe596cd826c3c89aef350131 # v7.0.0
        with:
          merge-multiple: true
      - run: sha256sum ./*.tar.gz ./*.tgz ./*.crate > SHA256SUMS
      - run: gh release create "$TAG" --verify-tag --generate-notes ./*.tar.gz ./*.tgz ./*.crate SHA256SUMS
