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
      - uses: actions/checkout@de0fac2e4500dabe0009e67214ff5f5447ce83dd # v6.0.2
        with:
          persist-credentials: false
      - uses: actions/setup-node@8fccf151e3ba8038c300f83b40c8fd1e94f9c5ce # v7.2.0
        with:
          node-version: 26
          package-manager-cache: false
      - uses: actions/cache@cdf6c1fa76f9f475f3d7449005a359c84ca0f306 # v5.0.3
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
      - uses: actions/upload-pages-artifact@fc324d3547104276b827a68afc52ff2a11cc49c9 # v5.0.0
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
        uses: actions/deploy-pages@cd2ce8fcbc39b97be8ca5fce6e763baed58fa128 # v5.0.0
