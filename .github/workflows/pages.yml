# Deploys main to the site if its lessons are correct and the page builds. It runs no test and calls no other workflow:
# the tests describe our own lessons, README and workflows, which a fork may change or delete.
name: pages

on:
  push:
    branches: [main]
  workflow_dispatch:

permissions:
  contents: read

jobs:
  build:
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    # A later push replaces a running build, so an older page is never deployed after a newer one.
    concurrency:
      group: pages-build
      cancel-in-progress: true
    permissions:
      contents: read
      pages: read
    steps:
      # Asks GitHub for the site's address, which may be on the owner's own domain.
      - id: site
        uses: actions/configure-pages@45bfe0192ca1faeb007ade9deae92b16b8254a0d # v6.0.0
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - uses: actions/setup-node@8fccf151e3ba8038c300f83b40c8fd1e94f9c5ce # v7.2.0
        with:
          node-version: 26
          package-manager-cache: false
      - uses: actions/cache@55cc8345863c7cc4c66a329aec7e433d2d1c52a9 # v6.1.0
        with:
          path: |
            ~/.cargo/bin
            ~/.cargo/registry
            ~/.cargo/.crates.toml
            ~/.cargo/.crates2.json
            .tools
            target
          key: pages-${{ hashFiles('Cargo.lock', 'Trunk.toml', 'rust-toolchain.toml') }}
          restore-keys: pages-
      - run: rustup toolchain install
      - name: Check the lessons
        run: cargo xtask lessons --check
      # A site in parts must start in the browser. If it doesn't, this builds the site in one part.
      - name: Build the site
        run: cargo xtask release site
        env:
          RAFTARIUM_SITE: ${{ steps.site.outputs.base_url }}
          RAFTARIUM_SOURCES: ${{ github.server_url }}/${{ github.repository }}/blob/${{ github.ref_name }}
      - uses: actions/upload-pages-artifact@184611a949513b20f61dfa428290541c8711cfdf # v5.0.1
        with:
          path: dist

  deploy:
    needs: build
    runs-on: ubuntu-24.04
    timeout-minutes: 10
    # One deployment at a time; a running one is never cancelled.
    concurrency:
      group: pages
      cancel-in-progress: false
    permissions:
      pages: write
      id-token: write
    environment:
      name: github-pages
      url: ${{ steps.deployment.outputs.page_url }}
    steps:
      - id: deployment
        uses: actions/deploy-pages@368f82528645a54fb793d4d04e342629a3f51346 # v5.0.1
