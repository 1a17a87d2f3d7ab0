#!/bin/sh
# Builds the Debian package from these sources inside a running container, and removes the build tools from it again.
# install.sh and update.sh run it on the Proxmox VE node:
#
#   sh build.sh CTID FILE    writes the package to FILE on the node
#   sh build.sh --check      only checks that the node reaches the servers of Debian, Node and npm
#
# It uses http_proxy, https_proxy, NPM_REGISTRY and NODEJS_ORG_MIRROR if they are set.
set -eu

fail() {
  echo "build.sh: $*" >&2
  exit 1
}

registry=${NPM_REGISTRY:-https://registry.npmjs.org}
registry=${registry%/}
mirror=${NODEJS_ORG_MIRROR:-https://nodejs.org/dist}
mirror=${mirror%/}
node_files=$mirror/latest-v26.x
work=/var/tmp/steward-build
# Bundling needs more memory than Steward does.
build_memory=2048

check() {
  for url in http://deb.debian.org/debian/dists/trixie/InRelease "$node_files/SHASUMS256.txt" "$registry/pnpm/latest"; do
    curl -fsSL --max-time 30 -o /dev/null "$url" ||
      fail "the build needs the internet, and this node cannot reach $url. Check its DNS and gateway, or install from a template."
  done
}

remove_tools() {
  cd /
  # shellcheck disable=SC2086
  [ -z "$tools" ] || apt-get purge -y --auto-remove $tools > /dev/null 2>&1 || true
  apt-get clean
}

# Runs a slow command, and shows its output only if it fails.
quietly() {
  what=$1
  shift
  printf '       %s ' "$what"
  (while sleep 5; do printf .; done) &
  dots=$!
  if "$@" > $work/log 2>&1 < /dev/null; then failed=''; else failed=yes; fi
  kill $dots
  echo
  [ -z "$failed" ] || { tail -n 30 $work/log >&2 && fail "$what failed."; }
}

# Debian's Node is too old, so the Node project's build is used, after a check of its published checksum.
fetch_node() {
  case $(uname -m) in aarch64) architecture=arm64 ;; *) architecture=x64 ;; esac
  mkdir -p $work/node && cd $work/node &&
    curl -fsSL -o sums "$node_files/SHASUMS256.txt" &&
    grep "  node-v[0-9.]*-linux-$architecture\.tar\.gz\$" sums > sum &&
    archive=$(awk '{ print $2 }' sum) &&
    curl -fsSL -o "$archive" "$node_files/$archive" &&
    sha256sum --check sum &&
    tar -xzf "$archive" --strip-components=1 --no-same-owner &&
    rm "$archive"
}

build_inside() {
  export HOME=$work/home CI=true DEBIAN_FRONTEND=noninteractive LC_ALL=C.UTF-8
  mkdir -p $HOME
  echo "registry=$registry/" > $HOME/.npmrc
  tools=''
  for tool in curl libatomic1 $([ ! -e $work/sources/.git ] || echo git); do
    dpkg-query -W -f '${Status}' "$tool" 2> /dev/null | grep -q 'ok installed' || tools="$tools $tool"
  done
  trap remove_tools EXIT
  quietly "1/5 Reading Debian's package lists" apt-get update --error-on=any
  # shellcheck disable=SC2086
  quietly '2/5 Installing the build tools' apt-get install -y --no-install-recommends -o Dpkg::Options::=--force-unsafe-io ca-certificates $tools
  quietly '3/5 Downloading Node' fetch_node
  PATH=$work/node/bin:$PATH
  cd $work/sources
  quietly '4/5 Downloading the dependencies' npx -y pnpm@12 install --frozen-lockfile --filter steward \
    --filter '@steward/tools...' --filter '@steward/cli...' --filter '@steward/bff...' --filter '@steward/web...' \
    --filter '@steward/pve-simulator...'
  quietly '5/5 Building the package' node tools/package.ts
  cp -L dist/steward.deb $work/steward.deb
  echo '       Removing the build tools'
}

restore_container() {
  trap '' INT TERM HUP
  pct exec "$id" -- rm -rf $work || true
  [ "$memory" -ge $build_memory ] || pct set "$id" --memory "$memory"
}

build_from_node() {
  id=$1 sources=$(readlink -f "$(dirname "$(readlink -f "$0")")/../..")
  pct exec "$id" -- rm -rf $work
  free=$(pct exec "$id" -- df -Pm /var/tmp | awk 'NR == 2 { print $4 }')
  [ "$free" -ge 2000 ] || fail "the build needs 2000 MiB in container $id, which has $free. Add space: pct resize $id rootfs +2G"
  memory=$(pct config "$id" --current | awk '$1 == "memory:" { print $2 }')
  memory=${memory:-512}
  trap restore_container EXIT
  trap 'exit 130' INT TERM HUP
  [ "$memory" -ge $build_memory ] || pct set "$id" --memory $build_memory
  pct exec "$id" -- mkdir -p $work/sources
  tar -c -C "$sources" --exclude node_modules --exclude dist --exclude ./data --exclude './*.deb' --exclude './*.tar.zst' . |
    pct exec "$id" -- tar -x -C $work/sources --no-same-owner
  pct exec "$id" -- env "NPM_REGISTRY=$registry" "NODEJS_ORG_MIRROR=$mirror" \
    "http_proxy=${http_proxy:-}" "https_proxy=${https_proxy:-}" "no_proxy=${no_proxy:-}" \
    sh $work/sources/deploy/lxc/build.sh --inside
  pct pull "$id" $work/steward.deb "$2"
}

case ${1:-} in
  --check) check ;;
  --inside) build_inside ;;
  *)
    [ $# = 2 ] || fail 'name the container and the file to write: sh build.sh CTID FILE'
    build_from_node "$@"
    ;;
esac
