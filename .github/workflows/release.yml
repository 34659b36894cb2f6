# A tag v0.1.0 publishes the version 0.1.0. docs/CI_CD_PIPELINE.md explains it.
name: Release

on:
  push:
    tags: ["v*"]

permissions:
  contents: read

jobs:
  packages:
    runs-on: ubuntu-24.04
    container:
      image: debian:bookworm
      options: --init --privileged  # the Debian packages are installed on a machine of their own
    steps:
      - run: apt-get update && apt-get install -y --no-install-recommends bzip2 ca-certificates git zstd
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1  # v7.0.1
      - uses: ./.github/actions/prepare
        with: {groups: test package deployments arm64 wasm, cache: packages}
      - run: scripts/ci images release "$GITHUB_REF_NAME"
        timeout-minutes: 120
      - uses: actions/upload-artifact@bbbca2ddaa5d8feaa63e36b76fdaad77386f024f  # v7.0.0
        with:
          name: packages
          path: build/packages
          retention-days: 1
      - uses: ./.github/actions/finish
        if: always()
        with:
          logs: logs-packages

  publish:
    needs: packages
    runs-on: ubuntu-24.04
    environment: release
    permissions:
      contents: write
      id-token: write  # for trusted publishing on npm, and for the login to AWS
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1  # v7.0.1
      - uses: actions/download-artifact@3e5f45b2cfb9172054b4087a40e8e0b5a5461e7c  # v8.0.1
        with: {name: packages, path: build/packages}
      - uses: actions/setup-node@820762786026740c76f36085b0efc47a31fe5020  # v7.0.0
        with: {node-version: ^24.5}  # trusted publishing needs npm 11.5.1
      - uses: mamba-org/setup-micromamba@d7c9bd84e824b79d2af72a2d4196c7f4300d3476  # v3.0.0
        with: {init-shell: none}
      # Without a cache, so that the images get today's security updates.
      - run: scripts/setup package wasm && docs/site/add-prover --only-files && scripts/ci images
        if: vars.ZKP_REGISTRY != ''
      - uses: aws-actions/configure-aws-credentials@e6de054238d6b7531b4efff3b6587d9aade6a06c  # v6.2.3
        if: vars.ZKP_AWS_ROLE != ''
        with:
          role-to-assume: ${{ vars.ZKP_AWS_ROLE }}
          aws-region: ${{ vars.ZKP_AWS_REGION }}
      - run: scripts/ci deploy publish "$GITHUB_REF_NAME"
        env:
          GH_TOKEN: ${{ github.token }}
          NPM_TOKEN: ${{ secrets.NPM_TOKEN }}
          ZKP_REGISTRY: ${{ vars.ZKP_REGISTRY }}
          ZKP_REGISTRY_USER: ${{ secrets.ZKP_REGISTRY_USER }}
          ZKP_REGISTRY_PASSWORD: ${{ secrets.ZKP_REGISTRY_PASSWORD }}
