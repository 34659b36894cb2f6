name: Prepare a machine
description: Installs what a job needs, and restores what the compiler made in its last run. Comes after the checkout.
inputs:
  groups:
    description: The arguments of scripts/setup
    default: build
  cache:
    description: A name that only this job has
    required: true
runs:
  using: composite
  steps:
    # The checkout belongs to the runner's user, and steps in a container or under sudo run as root.
    - run: |
        if [[ $UID != 0 ]]; then as_root=(sudo); fi
        "${as_root[@]}" git config --system --add safe.directory "$GITHUB_WORKSPACE"
      shell: bash
    # Jobs also install emscripten, Go, Rust, SeaweedFS and Kubernetes with it.
    - uses: mamba-org/setup-micromamba@d7c9bd84e824b79d2af72a2d4196c7f4300d3476  # v3.0.0
      with: {init-shell: none}
    - run: |
        micromamba create --yes --prefix "$RUNNER_TEMP/tools" --override-channels --channel conda-forge \
          cmake=4.4 nodejs=26 "python=$(cat .python-version)"
        echo "$RUNNER_TEMP/tools/bin" >>"$GITHUB_PATH"
        echo "CCACHE_MAXSIZE=1G" >>"$GITHUB_ENV"
        echo "CACHE_KEY=ccache-${{ inputs.cache }}-$GITHUB_RUN_ID-$GITHUB_RUN_ATTEMPT" >>"$GITHUB_ENV"
      shell: bash
    - run: scripts/setup ${{ inputs.groups }}
      shell: bash
    - uses: actions/cache/restore@27d5ce7f107fe9357f9df03efb73ab90386fccae  # v5.0.5
      with:
        path: ~/.cache/ccache
        key: ${{ env.CACHE_KEY }}
        restore-keys: ccache-${{ inputs.cache }}-
