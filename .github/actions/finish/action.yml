name: Finish a job
description: Saves the compiler's cache and the logs. With `always()` as its condition, it does so after a failure too.
inputs:
  logs:
    description: The name of the artifact
    required: true
runs:
  using: composite
  steps:
    - uses: actions/cache/save@27d5ce7f107fe9357f9df03efb73ab90386fccae  # v5.0.5
      if: always() && env.CACHE_KEY != ''
      with:
        path: ~/.cache/ccache
        key: ${{ env.CACHE_KEY }}
    - uses: actions/upload-artifact@bbbca2ddaa5d8feaa63e36b76fdaad77386f024f  # v7.0.0
      if: always()
      with:
        name: ${{ inputs.logs }}
        path: build/ci
        overwrite: true
