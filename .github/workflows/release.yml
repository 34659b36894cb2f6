# A tag v0.1.0 publishes the version 0.1.0. docs/RELEASING.md explains it.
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
        with: {groups: test package deployments arm64 systems wasm, cache: packages}
      - run: scripts/ci images release "$GITHUB_REF_NAME" && scripts/ci images systems files musl wine
        timeout-minutes: 240
      - uses: actions/upload-artifact@bbbca2ddaa5d8feaa63e36b76fdaad77386f024f  # v7.0.0
        with: {name: packages, path: build/packages, retention-days: 7}
      - uses: actions/upload-artifact@bbbca2ddaa5d8feaa63e36b76fdaad77386f024f  # v7.0.0
        with:
          name: wasm
          path: "build/wasm/zkp*.*\nbuild/wasm/contribute-*.wasm\nbuild/wasm/judge.wasm"
          retention-days: 7
      - uses: ./.github/actions/finish
        if: always()
        with:
          logs: logs-packages

  # The shared cases, and one command for each language, on the real systems.
  systems:
    needs: packages
    strategy:
      fail-fast: false
      matrix:
        runner: [macos-15, macos-15-intel, windows-2025, ubuntu-24.04, ubuntu-24.04-arm]
    runs-on: ${{ matrix.runner }}
    timeout-minutes: 60
    defaults:
      run: {shell: bash}
    steps:
      - run: git config --global core.autocrlf false
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1  # v7.0.1
      - uses: actions/download-artifact@3e5f45b2cfb9172054b4087a40e8e0b5a5461e7c  # v8.0.1
        with: {name: packages, path: build/packages}
      - uses: actions/setup-python@5fda3b95a4ea91299a34e894583c3862153e4b97  # v7.0.0
        with: {python-version-file: .python-version}
      - uses: actions/setup-node@820762786026740c76f36085b0efc47a31fe5020  # v7.0.0
        with: {node-version: 26}
      - uses: actions/setup-go@b7ad1dad31e06c5925ef5d2fc7ad053ef454303e  # v7.0.0
        with: {go-version: stable, cache: false}
      - run: rustup update stable
      - run: python -m pip install --requirement test/requirements.txt && npm ci --prefix test/interop --ignore-scripts
      - run: python test/systems/run
      - name: The same on Alpine, which has musl
        if: runner.os == 'Linux'
        run: |
          docker run --rm --volume "$PWD:/src" --workdir /src alpine:edge sh -ec '
            apk add cargo go musl-dev nodejs-current npm py3-pip py3-pytest py3-pytest-timeout py3-pytest-xdist
            python3 test/systems/run'

  # Without a cache, so that the images get today's security updates.
  images:
    needs: packages
    if: vars.ZKP_REGISTRY != ''
    strategy:
      matrix:
        include:
          - {runner: ubuntu-24.04, cpu: amd64}
          - {runner: ubuntu-24.04-arm, cpu: arm64}
    runs-on: ${{ matrix.runner }}
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1  # v7.0.1
      - uses: actions/download-artifact@3e5f45b2cfb9172054b4087a40e8e0b5a5461e7c  # v8.0.1
        with: {name: wasm, path: build/wasm}
      - uses: ./.github/actions/prepare
        with: {groups: package, cache: images}
      - run: |
          docs/site/add-prover --only-files
          scripts/ci images --save build/${{ matrix.cpu }}.tar
        env:
          ZKP_WASM_DIR: ${{ github.workspace }}/build/wasm
      - uses: actions/upload-artifact@bbbca2ddaa5d8feaa63e36b76fdaad77386f024f  # v7.0.0
        with: {name: "images-${{ matrix.cpu }}", path: "build/${{ matrix.cpu }}.tar", retention-days: 7}

  publish:
    needs: [packages, systems, images]
    # Only the images may be skipped.
    if: >-
      !cancelled() && needs.systems.result == 'success' &&
      (needs.images.result == 'success' || needs.images.result == 'skipped')
    runs-on: ubuntu-24.04
    environment: release
    permissions:
      attestations: write
      contents: write
      id-token: write  # for trusted publishing, for provenance, and for the login to AWS
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1  # v7.0.1
      - uses: actions/download-artifact@3e5f45b2cfb9172054b4087a40e8e0b5a5461e7c  # v8.0.1
        with: {name: packages, path: build/packages}
      - run: echo "ZKP_REGISTRY must be a variable of the repository, not of the environment" && exit 1
        if: vars.ZKP_REGISTRY != '' && needs.images.result == 'skipped'
      - uses: actions/download-artifact@3e5f45b2cfb9172054b4087a40e8e0b5a5461e7c  # v8.0.1
        if: vars.ZKP_REGISTRY != ''
        with: {pattern: images-*, merge-multiple: true, path: build/images}
      - uses: actions/setup-node@820762786026740c76f36085b0efc47a31fe5020  # v7.0.0
        with: {node-version: 26}
      - run: |
          scripts/ci deploy publish "$GITHUB_REF_NAME" chart
          install -D -t build/python build/packages/zkp_network-*
      - uses: actions/attest@1e69f48acb82d1966a394da916b4c1698aa569d6  # v4.2.2
        with: {subject-checksums: build/packages/SHA256SUMS}
      # All logins come before the first upload.
      - uses: aws-actions/configure-aws-credentials@e6de054238d6b7531b4efff3b6587d9aade6a06c  # v6.2.3
        if: vars.ZKP_AWS_ROLE != ''
        with:
          role-to-assume: ${{ vars.ZKP_AWS_ROLE }}
          aws-region: ${{ vars.ZKP_AWS_REGION }}
      - uses: rust-lang/crates-io-auth-action@c6f97d42243bad5fab37ca0427f495c86d5b1a18  # v1.0.5
        id: crates
      # GitHub may refuse these tags, so they come first: see docs/RELEASING.md.
      - run: scripts/ci deploy publish "$GITHUB_REF_NAME" go
      - uses: pypa/gh-action-pypi-publish@dc37677b2e1c63e2034f94d8a5b11f265b73ba33  # v1.14.2
        with: {packages-dir: build/python, skip-existing: true}
      - run: scripts/ci deploy publish "$GITHUB_REF_NAME" crates npm images github
        env:
          CARGO_REGISTRY_TOKEN: ${{ steps.crates.outputs.token }}
          GH_TOKEN: ${{ github.token }}
          NPM_TOKEN: ${{ secrets.NPM_TOKEN }}
          ZKP_REGISTRY: ${{ vars.ZKP_REGISTRY }}
          ZKP_REGISTRY_USER: ${{ secrets.ZKP_REGISTRY_USER }}
          ZKP_REGISTRY_PASSWORD: ${{ secrets.ZKP_REGISTRY_PASSWORD }}
