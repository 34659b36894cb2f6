#!/usr/bin/env bash
# Installs each tarball on a machine that has nothing else, not even a C library, and the npm packages in an empty folder.
# Makes a proof with each, and with libzkp. Programs for ARM64 run in QEMU.
#
#   test/deployments/packages.sh PACKAGES     the folder that packaging/build has written
#
# Needs root and Node, and for QEMU Linux 6.7. units.sh tests the Debian packages.
set -euo pipefail
top=$(cd "$(dirname "$0")/../.." && pwd)
case ${1:---help} in
  --help | -h) sed -n '2,7s/^# \{0,1\}//p' "$0"; exit 0 ;;
esac

needs_qemu() { [[ $1 == *-arm64.tar.gz && $(uname -m) != aarch64 ]]; }

# In namespaces of its own: the tarball is the whole machine. The commands are those of README.md.
empty_machine() {
  if needs_qemu "$1"; then
    mount -t binfmt_misc binfmt_misc /proc/sys/fs/binfmt_misc
    cat /usr/lib/binfmt.d/qemu-aarch64.conf >/proc/sys/fs/binfmt_misc/register
  fi
  mount -t tmpfs tmpfs /mnt
  mkdir /mnt/{proc,tmp}
  tar -xzf "$1" -C /mnt --strip-components=1
  mount -t proc proc /mnt/proc
  ip link set lo up
  zkp() { chroot /mnt /bin/zkp "$@"; }
  zkp dev --data-dir /tmp/zkp &
  zkp proof submit merkle_tree --public 1 --public 2 --output /tmp/proof
  zkp groth16 verify /tmp/proof/{verification_key,public,proof}.json
}
if [[ $1 == empty-machine ]]; then
  empty_machine "$2"
  exit
fi

packages=$(realpath "$1")
for tarball in "$packages"/zkp-*.tar.gz; do
  name=${tarball##*/}
  own_namespaces=(unshare --mount --pid --fork --kill-child --net)
  possible=(true)
  if needs_qemu "$name"; then # which QEMU runs programs is a setting of the user namespace
    own_namespaces+=(--user --map-root-user)
    possible=(mount -t binfmt_misc binfmt_misc /proc/sys/fs/binfmt_misc)
  fi
  if [[ $EUID -ne 0 ]] || ! "${own_namespaces[@]}" "${possible[@]}"; then
    echo "SKIPPED $name: want root that may make namespaces, and for QEMU Linux 6.7"
  else
    "${own_namespaces[@]}" "$0" empty-machine "$tarball" >/dev/null
    echo "ok $name proves on a machine that has nothing else"
  fi
done

work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
cp "$top"/src/prover/testdata/product.{zkey,wtns} "$work"
cat >"$work/prove.mjs" <<'END'
import { groth16, where, zKey } from "zkp-network";
const { program } = await where();
const { proof, publicSignals } = await groth16.prove("product.zkey", "product.wtns");
const valid = await groth16.verify(await zKey.exportVerificationKey("product.zkey"), publicSignals, proof);
process.exit(valid && program.includes("/node_modules/@zkp-network/") ? 0 : 1);
END
cd "$work"
npm install --offline --no-audit --no-fund --loglevel=error "$packages"/zkp-network-{"linux-$(node -p process.arch)-",}[0-9]*.tgz >/dev/null
node prove.mjs
npx zkp --version >/dev/null
echo "ok the npm packages prove in an empty folder"

# needs_only_glibc FILE
needs_only_glibc() {
  local loaded
  loaded=$(ldd "$1")
  ! grep -vE 'vdso|ld-linux|lib(c|m|dl|pthread)\.so' <<<"$loaded" >&2
}
cpu=$(node -p process.arch)
addon=$work/node_modules/@zkp-network/linux-$cpu/lib/node
needs_only_glibc "$addon/zkp.node"
node -e 'require(process.argv[1])' "$addon/zkp.node"
[[ -z $(find node_modules/zkp-network -name 'zkp.node*') ]]
echo "ok the addon needs only glibc, and the client has none"

mkdir library
tar -xzf "$packages"/libzkp-*-"linux-$cpu.tar.gz" -C library --strip-components=1
for file in bin/prover lib/libzkp.so lib/librapidsnark.so; do needs_only_glibc "library/$file"; done
cat >open.c <<'END'
#include <zkp.h>
int main(void) {
  zkp_key* key;
  return zkp_key_open("product.zkey", NULL, &key) != NULL;
}
END
read -ra flags < <(PKG_CONFIG_PATH=$work/library/lib/pkgconfig pkg-config --cflags --libs zkp)
clang-19 open.c "${flags[@]}" "-Wl,-rpath,$work/library/lib" -o open
./open
library/bin/prover product.zkey product.wtns proof.json public.json
npx zkp groth16 verify "$top/src/prover/testdata/verification_key.json" public.json proof.json >/dev/null
echo "ok libzkp works in another folder, with its own libraries"

/usr/bin/python3 -m venv python
python/bin/pip install --quiet --disable-pip-version-check "$packages"/zkp_network-*_"$(uname -m)".whl
python/bin/python -c 'import zkp_network; assert zkp_network.prove("product.zkey", "product.wtns").public_signals == ["178"]'
echo "ok the wheel proves in a new environment"
