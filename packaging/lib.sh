# shellcheck shell=bash
# What the scripts of this folder share. Sourced: sets $version, and stands at the top of the checkout.
# shellcheck source=scripts/lib/job.sh
source "$(dirname "${BASH_SOURCE[0]}")/../scripts/lib/job.sh"
version=$(scripts/version)
repository=${GITHUB_SERVER_URL:-https://github.com}/${GITHUB_REPOSITORY:-zkp-network/zkp-network}
# The files in all archives have the time of the commit.
SOURCE_DATE_EPOCH=${SOURCE_DATE_EPOCH:-$(git log -1 --format=%ct 2>/dev/null || date +%s)}
export SOURCE_DATE_EPOCH
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT

# about SYSTEM FILTER: what packaging/systems.json says about the system.
about() { jq -r --arg system "$1" ".[\$system] | $2 // empty" packaging/systems.json; }

prefix_of() { echo "$top/build/systems/$1/prefix"; }

# copy_sources FOLDER PATH ...: the files that git knows or would add, so that no build's output is among them.
copy_sources() {
  mkdir -p "$1"
  sources --deduplicate -z "${@:2}" | tar --null --files-from - --ignore-failed-read -c | tar -x -C "$1"
}

# copy_client CLIENT FOLDER: with the licence, and with a README whose links work on a registry's site.
copy_client() {
  copy_sources "$work/copy" "clients/$1"
  mkdir -p "$(dirname "$2")"
  mv "$work/copy/clients/$1" "$2"
  cp LICENSE "$2"
  readme_for_registry "$1" >"$2/README.md"
}

# readme_for_registry CLIENT: also leaves out the paragraph that says that nothing is published yet.
readme_for_registry() {
  local files=$repository/blob/v$version
  sed -E -e '/^\*\*No release is published yet/,/^$/d' -e "s,\]\(\.\./\.\./,]($files/,g" -e "s,\]\(\.\./,]($files/clients/,g" \
    -e "s,\]\(([^):#]+[)#]),]($files/clients/$1/\1,g" "clients/$1/README.md"
}

# archive FILE FOLDER NAME ...: packs these entries of the folder as a .tar.gz or a .zip.
archive() {
  if [[ $1 == *.zip ]]; then
    (cd "$2" && find "${@:3}" -exec touch "--date=@$SOURCE_DATE_EPOCH" {} + && python3 -m zipfile --create "$1" "${@:3}")
  else
    tar -C "$2" --owner=0 --group=0 --numeric-owner --sort=name "--mtime=@$SOURCE_DATE_EPOCH" -czf "$1" "${@:3}"
  fi
}
