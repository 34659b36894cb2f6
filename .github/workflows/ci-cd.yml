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

# Options of containers. --init: ended nodes of a cluster must be reaped. --shm-size: for Chromium and PostgreSQL.
# --privileged: tests read the memory of other processes, and boot a systemd in namespaces of its own.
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
      - uses: actions/checkout@11d5960a326750d5838078e36cf38b85af677262  # v4.4.0
      - run: scripts/run --once
      - run: scripts/test

  quality:
    runs-on: ubuntu-24.04
    container: debian:bookworm
    timeout-minutes: 60
    steps:
      - run: apt-get update && apt-get install -y --no-install-recommends ca-certificates git
      - uses: actions/checkout@11d5960a326750d5838078e36cf38b85af677262  # v4.4.0
      - uses: ./.github/actions/prepare
        with: {groups: test quality, cache: quality}
      - run: scripts/ci quality

  # A machine for each build.
  unit:
    name: unit (${{ matrix.name }})
    runs-on: ubuntu-24.04
    strategy:
      fail-fast: false
      matrix:
        include:
          - name: release
            groups: dashboard projects wasm browsers
            run: >-
              scripts/ci unit release && scripts/ci build release benchmarks && scripts/ci noble &&
              scripts/ci clients && scripts/ci browsers &&
              scripts/ci clients systems && scripts/ci dashboard && scripts/ci guides && scripts/ci chains
          - name: cluster
            groups: deployments operations
            run: >-
              scripts/ci circuits && scripts/ci operations && scripts/ci isolation &&
              scripts/ci deployments && scripts/ci storage &&
              scripts/ci monitoring && scripts/ci upgrade
          - name: library
            groups: library projects wasm
            run: >-
              scripts/ci library && scripts/ci library git && scripts/ci frameworks &&
              for part in quick managers libraries hardhat versions git; do scripts/ci projects "$part"; done
          - name: languages
            groups: languages wasm
            run: scripts/ci languages git
          - name: asan
            groups: sanitizers
            run: scripts/ci unit dev && scripts/ci noble dev && scripts/ci requests
          - name: fuzz
            groups: sanitizers
            run: scripts/ci fuzz
          - name: coverage
            groups: sanitizers bounds
            run: mkdir -p build/ci && scripts/ci unit coverage | tee build/ci/unit-coverage.log && scripts/ci bounds
          - name: tsan
            groups: sanitizers quality
            run: scripts/ci unit tsan && scripts/ci gates
          - name: packages
            groups: package deployments arm64 wasm
            run: scripts/ci arm64 && scripts/ci release
    container:
      image: debian:bookworm
      options: --init --shm-size 1g --privileged
    timeout-minutes: 90
    steps:
      - run: apt-get update && apt-get install -y --no-install-recommends ca-certificates git
      - uses: actions/checkout@11d5960a326750d5838078e36cf38b85af677262  # v4.4.0
        with: {fetch-depth: 0}
      - uses: ./.github/actions/prepare
        with:
          groups: test ${{ matrix.groups }}
          cache: ${{ matrix.name }}
      - run: |
          micromamba create --yes --prefix /opt/languages --override-channels --channel conda-forge go=1.26 rust=1.95
          echo /opt/languages/bin >>"$GITHUB_PATH"
          echo CC=gcc >>"$GITHUB_ENV"
          echo CGO_ENABLED=1 >>"$GITHUB_ENV"
        if: matrix.name == 'languages'
      - run: ${{ matrix.run }}
        shell: bash  # with pipefail
      - uses: codecov/codecov-action@b9fd7d16f6d7d1b5d2bec1a2887e65ceed900238  # v4.6.0
        if: matrix.name == 'coverage'
        with:
          files: build/ci/coverage.xml
          token: ${{ secrets.CODECOV_TOKEN }}
      - uses: actions/upload-artifact@ea165f8d65b6e75b540449e92b4886f43607fa02  # v4.6.2
        if: always()
        with:
          name: logs-${{ matrix.name }}
          path: build/ci

  # Real pods need root on a whole machine, so this job has no container.
  kubernetes:
    runs-on: ubuntu-24.04
    timeout-minutes: 150
    steps:
      - uses: actions/checkout@11d5960a326750d5838078e36cf38b85af677262  # v4.4.0
        with: {fetch-depth: 0}
      - uses: ./.github/actions/prepare
        with: {groups: test deployments kubernetes, cache: kubernetes}
      - run: sudo env "PATH=$PATH" "HOME=$HOME" scripts/ci kubernetes
      # The runner's user saves the cache and the logs.
      - run: mkdir -p ~/.cache/ccache build/ci && sudo chown -R "$USER" ~/.cache/ccache build/ci
        if: always()
      - uses: actions/upload-artifact@ea165f8d65b6e75b540449e92b4886f43607fa02  # v4.6.2
        if: always()
        with:
          name: logs-kubernetes
          path: build/ci

  # The README shows the files of the branch `badges`.
  badges:
    needs: unit
    if: ${{ !cancelled() && github.event_name == 'push' && github.ref == 'refs/heads/main' }}
    runs-on: ubuntu-24.04
    permissions:
      contents: write
    timeout-minutes: 10
    steps:
      - uses: actions/checkout@11d5960a326750d5838078e36cf38b85af677262  # v4.4.0
      - uses: actions/download-artifact@d3f86a106a0bac45b974a628896c90dbdf5c8093  # v4.3.0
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
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@11d5960a326750d5838078e36cf38b85af677262  # v4.4.0
      - uses: ./.github/actions/prepare
        with: {groups: package wasm, cache: wasm}
      - run: docs/site/add-prover --only-files
      # No run uses the layers of an earlier week, so security updates reach the images.
      - run: echo "WEEK=$(date +%G-%V)" >>"$GITHUB_ENV"
      - uses: actions/cache@0057852bfaa89a56745cba8c7296529d2fc39830  # v4.3.0
        with:
          path: build/image-cache/layers
          key: layers-${{ env.WEEK }}-${{ hashFiles('deployments/docker/*', 'scripts/setup', 'scripts/packages.txt') }}
      - uses: actions/cache@0057852bfaa89a56745cba8c7296529d2fc39830  # v4.3.0
        with:
          path: build/image-cache/ccache
          key: ccache-images-${{ github.sha }}
          restore-keys: ccache-images-
      - run: docker buildx create --use
      - run: scripts/ci images --cache build/image-cache --save build/images.tar
      - uses: actions/upload-artifact@ea165f8d65b6e75b540449e92b4886f43607fa02  # v4.6.2
        with:
          name: images
          path: build/images.tar
          retention-days: 1

  integration:
    needs: images
    runs-on: ubuntu-24.04
    timeout-minutes: 20
    steps:
      - uses: actions/checkout@11d5960a326750d5838078e36cf38b85af677262  # v4.4.0
      - uses: actions/download-artifact@d3f86a106a0bac45b974a628896c90dbdf5c8093  # v4.3.0
        with: {name: images, path: build}
      - run: scripts/ci images --load build/images.tar
      - run: sudo apt-get update && sudo apt-get install -y python3-pytest python3-pytest-timeout python3-pytest-xdist
      - run: scripts/ci integration --docker

  e2e:
    needs: images
    runs-on: ubuntu-24.04
    timeout-minutes: 20
    steps:
      - uses: actions/checkout@11d5960a326750d5838078e36cf38b85af677262  # v4.4.0
      - uses: actions/download-artifact@d3f86a106a0bac45b974a628896c90dbdf5c8093  # v4.3.0
        with: {name: images, path: build}
      - run: scripts/ci images --load build/images.tar
      - run: npm ci --prefix test/interop
      - run: sudo apt-get update && sudo apt-get install -y python3-pytest python3-pytest-timeout python3-pytest-xdist
      - run: scripts/ci e2e --docker

  failover:
    needs: images
    runs-on: ubuntu-24.04
    timeout-minutes: 20
    steps:
      - uses: actions/checkout@11d5960a326750d5838078e36cf38b85af677262  # v4.4.0
      - uses: actions/download-artifact@d3f86a106a0bac45b974a628896c90dbdf5c8093  # v4.3.0
        with: {name: images, path: build}
      - run: scripts/ci images --load build/images.tar
      - run: sudo apt-get update && sudo apt-get install -y python3-pytest python3-pytest-timeout python3-pytest-xdist
      - run: scripts/ci failover --docker

  performance:
    needs: [integration, e2e, failover]
    runs-on: ubuntu-24.04
    container:
      image: debian:bookworm
      options: --init --shm-size 1g --privileged
    timeout-minutes: 90
    steps:
      - run: apt-get update && apt-get install -y --no-install-recommends ca-certificates git
      - uses: actions/checkout@11d5960a326750d5838078e36cf38b85af677262  # v4.4.0
        with: {fetch-depth: 0}
      - uses: ./.github/actions/prepare
        with: {groups: test, cache: performance}
      - uses: actions/cache@0057852bfaa89a56745cba8c7296529d2fc39830  # v4.3.0
        with:
          path: build/ci/trend.jsonl
          key: trend-${{ github.sha }}
          restore-keys: trend-
      # The first push and a forced one have no commit to compare with.
      - run: |
          git cat-file -e "$BASE^{commit}" || BASE=
          scripts/ci performance ${BASE:+--against "$BASE"}
        env:
          BASE: ${{ github.event.pull_request.base.sha || github.event.before }}
      - run: scripts/ci chaos
      - uses: actions/upload-artifact@ea165f8d65b6e75b540449e92b4886f43607fa02  # v4.6.2
        if: always()
        with:
          name: performance
          path: build/ci

  deploy:
    needs: [performance, kubernetes]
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
      - uses: actions/checkout@11d5960a326750d5838078e36cf38b85af677262  # v4.4.0
      - uses: actions/download-artifact@d3f86a106a0bac45b974a628896c90dbdf5c8093  # v4.3.0
        with: {name: images, path: build}
      - run: scripts/ci images --load build/images.tar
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
    needs: [readme, quality, unit, kubernetes, badges, images, integration, e2e, failover, performance, deploy]
    if: failure() || needs.deploy.outputs.deployed == 'true'
    runs-on: ubuntu-24.04
    steps:
      - uses: actions/checkout@11d5960a326750d5838078e36cf38b85af677262  # v4.4.0
      - run: scripts/notify "$GITHUB_REF_NAME:" "$OUTCOME" "$RUN"
        env:
          OUTCOME: ${{ contains(needs.*.result, 'failure') && 'CI-CD failed' || 'deployed to staging' }}
          RUN: ${{ github.server_url }}/${{ github.repository }}/actions/runs/${{ github.run_id }}
          ZKP_WEBHOOK_FORMAT: ${{ vars.ZKP_WEBHOOK_FORMAT }}
          ZKP_WEBHOOK_URL: ${{ secrets.ZKP_WEBHOOK_URL }}
