# The pipeline: each job is one of scripts/ci, run here as on a developer's machine. docs/CI_CD_PIPELINE.md explains it.
name: CI-CD

on:
  push:
    branches: [main]
  pull_request:

permissions:
  contents: read

concurrency:
  group: ci-cd-${{ github.ref }}
  cancel-in-progress: ${{ github.event_name == 'pull_request' }}

# suite.yml explains the options of the containers.
jobs:
  # As a new user: nothing is installed or cached. Without git, the checkout is an archive.
  readme:
    runs-on: ubuntu-24.04
    strategy:
      fail-fast: false
      matrix:
        image: ["debian:bookworm", "debian:trixie", "ubuntu:24.04"]
    container:
      image: ${{ matrix.image }}
      options: --init --shm-size 1g --privileged
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1  # v7.0.1
      - run: scripts/run --once
      - run: apt-get install -y --no-install-recommends bzip2 ca-certificates git zstd
      - uses: ./.github/actions/prepare
        with: {cache: readme}
      - run: scripts/test

  quality:
    uses: ./.github/workflows/suite.yml
    with: {suite: linters}

  unit:
    strategy:
      fail-fast: false
      matrix:
        suite: [basic, asan, quick, coverage]
    uses: ./.github/workflows/suite.yml
    with:
      suite: ${{ matrix.suite }}

  codecov:
    needs: unit
    runs-on: ubuntu-24.04
    timeout-minutes: 10
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1  # v7.0.1
      - uses: actions/download-artifact@3e5f45b2cfb9172054b4087a40e8e0b5a5461e7c  # v8.0.1
        with: {name: logs-coverage, path: build/ci}
      - uses: codecov/codecov-action@671740ac38dd9b0130fbe1cec585b89eea48d3de  # v5.5.2
        with:
          files: build/ci/coverage.xml
          token: ${{ secrets.CODECOV_TOKEN }}

  # The README shows the files of the branch `badges`.
  badges:
    needs: unit
    if: ${{ !cancelled() && github.event_name == 'push' && github.ref == 'refs/heads/main' }}
    runs-on: ubuntu-24.04
    permissions:
      contents: write
    timeout-minutes: 10
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1  # v7.0.1
      - uses: actions/download-artifact@3e5f45b2cfb9172054b4087a40e8e0b5a5461e7c  # v8.0.1
        continue-on-error: ${{ needs.unit.result != 'success' }}
        with: {name: logs-coverage, path: build/ci}
      - run: |
          commit=$(scripts/badges "$RESULT")
          git push --force origin "$commit:refs/heads/badges"
        env:
          RESULT: ${{ needs.unit.result == 'success' && 'success' || 'failure' }}

  images:
    needs: [quality, unit]
    runs-on: ubuntu-24.04
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1  # v7.0.1
      - uses: ./.github/actions/prepare
        with: {groups: package wasm, cache: wasm}
      - run: docs/site/add-prover --only-files
        timeout-minutes: 60
      # No run uses the layers of an earlier week, so security updates reach the images.
      - run: echo "WEEK=$(date +%G-%V)" >>"$GITHUB_ENV"
      - uses: actions/cache@27d5ce7f107fe9357f9df03efb73ab90386fccae  # v5.0.5
        with:
          path: build/image-cache/layers
          key: layers-${{ env.WEEK }}-${{ hashFiles('deployments/docker/*', 'scripts/setup', 'scripts/packages.txt') }}
      - uses: actions/cache/restore@27d5ce7f107fe9357f9df03efb73ab90386fccae  # v5.0.5
        with:
          path: build/image-cache/ccache
          key: ccache-images-${{ github.run_id }}-${{ github.run_attempt }}
          restore-keys: ccache-images-
      - run: docker buildx create --use
      - run: scripts/ci images --cache build/image-cache --save build/images.tar
        timeout-minutes: 60
      - uses: actions/cache/save@27d5ce7f107fe9357f9df03efb73ab90386fccae  # v5.0.5
        if: always()
        with:
          path: build/image-cache/ccache
          key: ccache-images-${{ github.run_id }}-${{ github.run_attempt }}
      - uses: actions/upload-artifact@bbbca2ddaa5d8feaa63e36b76fdaad77386f024f  # v7.0.0
        with:
          name: images
          path: build/images.tar
          retention-days: 1
      - uses: ./.github/actions/finish
        if: always()
        with:
          logs: logs-images

  containers:
    name: ${{ matrix.job }}
    needs: images
    strategy:
      fail-fast: false
      matrix:
        job: [integration, e2e, failover]
    runs-on: ubuntu-24.04
    timeout-minutes: 20
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1  # v7.0.1
      - uses: actions/download-artifact@3e5f45b2cfb9172054b4087a40e8e0b5a5461e7c  # v8.0.1
        with: {name: images, path: build}
      - run: scripts/ci images --load build/images.tar
      - uses: actions/setup-python@5fda3b95a4ea91299a34e894583c3862153e4b97  # v7.0.0
        with: {python-version-file: .python-version}
      - uses: actions/setup-node@820762786026740c76f36085b0efc47a31fe5020  # v7.0.0
        with: {node-version: 26}
      - run: npm ci --prefix test/interop
        if: matrix.job == 'e2e'
      - run: pip install --requirement test/requirements.txt
      - run: scripts/ci ${{ matrix.job }} --docker

  performance:
    needs: containers
    runs-on: ubuntu-24.04
    container:
      image: debian:bookworm
      options: --init --shm-size 1g --privileged
    steps:
      - run: apt-get update && apt-get install -y --no-install-recommends bzip2 ca-certificates git zstd
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1  # v7.0.1
        with: {fetch-depth: 0}
      - uses: ./.github/actions/prepare
        with: {groups: test, cache: performance}
      - uses: actions/cache@27d5ce7f107fe9357f9df03efb73ab90386fccae  # v5.0.5
        with:
          path: build/ci/trend.jsonl
          key: trend-${{ github.sha }}
          restore-keys: trend-
      # The first push and a forced one have no commit to compare with.
      - run: |
          git cat-file -e "$BASE^{commit}" || BASE=
          scripts/ci performance ${BASE:+--against "$BASE"}
        timeout-minutes: 90
        env:
          BASE: ${{ github.event.pull_request.base.sha || github.event.before }}
      - uses: ./.github/actions/finish
        if: always()
        with:
          logs: logs-performance

  deploy:
    needs: performance
    if: github.event_name == 'push' && github.ref == 'refs/heads/main'
    runs-on: ubuntu-24.04
    environment: staging
    permissions:
      contents: read
      id-token: write  # for the login to AWS
    timeout-minutes: 60
    outputs:
      deployed: ${{ steps.deploy.outputs.deployed }}
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1  # v7.0.1
      - uses: actions/download-artifact@3e5f45b2cfb9172054b4087a40e8e0b5a5461e7c  # v8.0.1
        with: {name: images, path: build}
      - run: scripts/ci images --load build/images.tar
      - uses: actions/setup-python@5fda3b95a4ea91299a34e894583c3862153e4b97  # v7.0.0
        with: {python-version-file: .python-version}
      - uses: aws-actions/configure-aws-credentials@e6de054238d6b7531b4efff3b6587d9aade6a06c  # v6.2.3
        if: vars.ZKP_AWS_ROLE != ''
        with:
          role-to-assume: ${{ vars.ZKP_AWS_ROLE }}
          aws-region: ${{ vars.ZKP_AWS_REGION }}
      # Status 77: no cluster is configured.
      - id: deploy
        run: if scripts/ci deploy; then echo deployed=true >>"$GITHUB_OUTPUT"; else test $? = 77; fi
        env:
          ZKP_API_KEY: ${{ secrets.ZKP_API_KEY }}
          ZKP_REGISTRY: ${{ vars.ZKP_REGISTRY }}
          ZKP_REGISTRY_USER: ${{ secrets.ZKP_REGISTRY_USER }}
          ZKP_REGISTRY_PASSWORD: ${{ secrets.ZKP_REGISTRY_PASSWORD }}
          ZKP_KUBECONFIG: ${{ secrets.ZKP_KUBECONFIG }}
          ZKP_EKS_CLUSTER: ${{ vars.ZKP_EKS_CLUSTER }}
          ZKP_NAMESPACE: ${{ vars.ZKP_NAMESPACE }}

  notify:
    needs: [readme, quality, unit, codecov, badges, images, containers, performance, deploy]
    if: failure() || needs.deploy.outputs.deployed == 'true'
    runs-on: ubuntu-24.04
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1  # v7.0.1
      - run: scripts/notify "$GITHUB_REF_NAME:" "$OUTCOME" "$RUN"
        env:
          OUTCOME: ${{ contains(needs.*.result, 'failure') && 'CI-CD failed' || 'deployed to staging' }}
          RUN: ${{ github.server_url }}/${{ github.repository }}/actions/runs/${{ github.run_id }}
          ZKP_WEBHOOK_FORMAT: ${{ vars.ZKP_WEBHOOK_FORMAT }}
          ZKP_WEBHOOK_URL: ${{ secrets.ZKP_WEBHOOK_URL }}
