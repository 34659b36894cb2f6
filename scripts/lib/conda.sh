# shellcheck shell=bash
# Programs that Debian lacks, or has in versions that are too old. micromamba installs them for all checkouts of a machine.
conda_folder=${XDG_CACHE_HOME:-~/.cache}/zkp-network

# from_conda FOLDER PACKAGE ...: installs them from conda-forge, unless the folder has them.
from_conda() {
  local prefix=$conda_folder/$1
  mkdir -p "$conda_folder"
  (
    flock 9
    if [[ $(cat "$prefix/.packages" 2>/dev/null) == "${*:2}" ]]; then exit; fi
    micromamba create --quiet --yes --prefix "$prefix" --override-channels --channel conda-forge "${@:2}" >&2 &&
      echo "${*:2}" >"$prefix/.packages"
  ) 9>"$prefix.lock"
}

# use_program PACKAGE OLDEST_VERSION COMMAND ...: unless the command prints that version or a later one, puts the package first
# on the PATH. Skips the job without micromamba.
use_program() {
  local version folder=${1/=/-}
  version=$("${@:3}" 2>/dev/null | grep -oE '[0-9]+\.[0-9]+' | sed -n 1p) || true
  if printf '%s\n' "$2" "${version:-0}" | sort --check=quiet --version-sort; then return; fi
  command -v micromamba >/dev/null || skip "${0##*/}: it needs $3 $2 or later, or micromamba to install it"
  from_conda "$folder" "$1" || fail "micromamba could not install $1"
  PATH=$conda_folder/$folder/bin:$PATH
}

use_rust() { use_program rust=1.100 1.100 cargo --version; }
use_go() {
  use_program go-nocgo=1.27 1.27 go version
  export CGO_ENABLED=1 CC=${CC:-gcc} # conda-forge's Go has other defaults
}
