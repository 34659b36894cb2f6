# One suite of scripts/test in a bare container. The other workflows call this one.
name: Suite

on:
  workflow_call:
    inputs:
      suite: {type: string, required: true}

permissions:
  contents: read

jobs:
  test:
    runs-on: ubuntu-24.04
    container:
      image: debian:bookworm
      # --init: ended nodes of a cluster must be reaped. --shm-size: for Chromium and PostgreSQL.
      # --privileged: tests read the memory of other processes, and boot a systemd in namespaces of its own.
      options: --init --shm-size 1g --privileged
    steps:
      - run: apt-get update && apt-get install -y --no-install-recommends bzip2 ca-certificates git zstd
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1  # v7.0.1
        with: {fetch-depth: 0}
      - uses: ./.github/actions/prepare
        with:
          cache: ${{ inputs.suite }}
      - run: scripts/test ${{ inputs.suite }}
        timeout-minutes: 300  # A limit of the whole job would also end the step that saves the cache.
        env: {ZKP_FUZZ_SECONDS: 60}
      - uses: ./.github/actions/finish
        if: always()
        with:
          logs: logs-${{ inputs.suite }}
