#!/bin/sh
# Updates Steward in its container on this Proxmox VE node. Run it as root on the node:
#
#   sh update.sh [CTID]                    installs the latest release
#   sh update.sh [CTID] SOURCE [SHA256]    installs another newer version
#   sh update.sh --back [CTID] [SOURCE]    goes back to the version before, with the data from before the update
#
# SOURCE is the path or URL of a package (steward_….deb), or a directory with the sources, which are built inside the
# container. Without SHA256, the checksum is read from the file SHA256SUMS beside the package. A download must have one
# of the two. Without CTID, it takes the container with the tag "steward". Installed packages are kept in ~/steward.
set -eu

# In a published copy of this script: the URL of the latest release's files.
latest=

fail() {
  echo "update.sh: $*" >&2
  exit 1
}
inside() { pct exec "$id" -- env LC_ALL=C.UTF-8 "$@"; }
# shellcheck disable=SC2016
installed_version() { inside dpkg-query -W -f '${Version}' steward; }
# The last part of a build's version is a hash, which has no order.
without_hash() { echo "$1" | sed -E 's/\.[gs][0-9a-f]{8}$//'; }

find_container() {
  id=$(grep -lsE '^tags: (.*;)?steward(;|$)' /etc/pve/local/lxc/*.conf | xargs -r basename -s .conf | xargs)
  [ -n "$id" ] || fail 'no container here has the tag "steward". Name its number: sh update.sh CTID FILE'
  case $id in *' '*) fail "several containers have the tag \"steward\": $id. Name one: sh update.sh ${back:+--back }CTID …" ;; esac
}

# Sets `source` and `checksum`, or exits if there is nothing to update. A package's name has its version in it, so it is
# looked up in the list of checksums.
find_latest() {
  sums=$(curl -fsSL --connect-timeout 15 "$latest/SHA256SUMS") ||
    fail "cannot download $latest/SHA256SUMS. Without internet, name a package: sh update.sh [CTID] PATH"
  architecture=$(dpkg --print-architecture)
  file=$(echo "$sums" | grep -m 1 -oE "steward_[0-9a-z.+~-]+_$architecture\.deb$") || fail "the latest release has no package for $architecture."
  version=$(echo "$file" | cut -d _ -f 2)
  # An installation that was interrupted has the new version too, and must be repeated.
  if dpkg --compare-versions "$(without_hash "$version")" le "$(without_hash "$before")" &&
    inside dpkg --status steward | grep -q '^Status: .* ok installed$'; then
    echo "Steward $before is up to date."
    exit
  fi
  source=$latest/$(echo "$file" | sed 's/+/%2B/g') checksum=$(echo "$sums" | listed_checksum)
}

download() {
  file=$work/$(basename "${source%%\?*}" | sed 's/%2[Bb]/+/g')
  curl -fsSL --connect-timeout 15 --range 0-0 -o /dev/null "$source" || fail "cannot download $source."
  [ -n "$checksum" ] || checksum=$(curl -fsL --connect-timeout 15 "${source%/*}/SHA256SUMS" | listed_checksum)
  [ -n "$checksum" ] || fail "no SHA256SUMS beside $source lists it. Add its checksum: sh update.sh URL SHA256"
  echo "Downloading $source"
  curl -fL --progress-bar --connect-timeout 15 -o "$file" "$source" || fail "cannot download $source."
}

listed_checksum() { awk -v name="$(basename "$file")" '$2 == name || $2 == "*" name { print $1; exit }'; }

find_file() {
  for file in "$source" "$folder/$source" "$kept/$source"; do
    [ -f "$file" ] || continue
    file=$(readlink -f "$file")
    sums=$(dirname "$file")/SHA256SUMS
    [ -n "$checksum" ] || [ ! -f "$sums" ] || checksum=$(listed_checksum < "$sums")
    return
  done
  fail "there is no file $source, neither here nor in $folder."
}

build() {
  [ -f "$source/deploy/lxc/build.sh" ] || fail "$source is not a copy of Steward's sources."
  sh "$source/deploy/lxc/build.sh" --check
  echo "Building Steward in container $id; this takes about 5 minutes. The installed version keeps running."
  file=$work/built.deb checksum=''
  sh "$source/deploy/lxc/build.sh" "$id" "$file"
}

check_package() {
  if [ -n "$checksum" ]; then
    actual=$(sha256sum < "$file" | cut -c 1-64)
    [ "$actual" = "$(echo "$checksum" | tr A-F a-f)" ] || fail "the checksum of $source is $actual, not $checksum. Nothing was changed."
  fi
  # A download that was cut short only fails when it is unpacked.
  dpkg-deb --fsys-tarfile "$file" > /dev/null 2>&1 && [ "$(dpkg-deb --field "$file" Package)" = steward ] ||
    fail "$source is damaged, or not a Steward package. Nothing was changed."
  architecture=$(dpkg-deb --field "$file" Architecture)
  [ "$architecture" = "$(dpkg --print-architecture)" ] || fail "$source is for $architecture, and this node is $(dpkg --print-architecture)."
  version=$(dpkg-deb --field "$file" Version)
  if [ -z "$back" ] && dpkg --compare-versions "$(without_hash "$version")" lt "$(without_hash "$before")"; then
    fail "version $version is older than the installed $before. Nothing was changed. To go back with the data from before the update: sh $0 --back $id"
  fi
  if [ -n "$back" ] && dpkg --compare-versions "$(without_hash "$version")" gt "$(without_hash "$before")"; then
    fail "version $version is newer than the installed $before. Nothing was changed. To update, leave out --back."
  fi
}

# Sets `package` to the name of the kept copy. Another build with the same version never replaces an earlier one.
keep_package() {
  package=steward_${version}_$architecture
  if [ -e "$kept/$package.deb" ] && ! cmp -s "$file" "$kept/$package.deb"; then package=$package.$(sha256sum < "$file" | cut -c 1-8); fi
  package=$package.deb
  [ -e "$kept/$package" ] || { cp "$file" "$kept/$package.part" && mv "$kept/$package.part" "$kept/$package"; }
}

# Prints the name of the kept package of the installed version, if there is one.
kept_before() {
  for candidate in "$kept/installed-$id.deb" "$kept/steward_${before}_$architecture.deb"; do
    if [ -f "$candidate" ] && [ "$(dpkg-deb --field "$candidate" Version)" = "$before" ]; then
      basename "$(readlink -f "$candidate")"
      return
    fi
  done
}

restore_data() {
  # Only the later version knows which copy of the data is the one before it.
  inside systemctl stop steward
  if ! restored=$(inside steward restore); then
    inside systemctl start steward
    fail "nothing was changed, and version $before runs again."
  fi
  # This script starts it.
  printf '%s\n' "$restored" | sed 's/ Start Steward again\.//'
}

wait_until_it_serves() {
  for _ in $(seq 60); do
    inside sh -c 'set -a && . /etc/default/steward && /usr/lib/steward/node /usr/lib/steward/health-check.mjs' && return
    sleep 1
  done
  fail "version $version does not start. See: pct exec $id -- journalctl -u steward${way_back:+. $way_back}"
}

back=''
case ${1:-} in
  -h | --help) sed -n '2,/^set /s/^# \{0,1\}//p' "$0" && exit ;;
  --back) back=yes && shift ;;
esac
[ "$(id -u)" = 0 ] || fail 'run it as root.'
command -v pct > /dev/null || fail 'this is not a Proxmox VE node: there is no pct.'
case ${1:-} in
  -*) fail "there is no option $1. See: sh update.sh --help" ;;
  '' | *[!0-9]*) id=${CTID:-} && [ -n "$id" ] || find_container ;;
  *) id=$1 && shift ;;
esac
source=${1:-} checksum=${2:-}
folder=$(dirname "$(readlink -f "$0")")
kept=$HOME/steward
[ -n "$source$back$latest" ] || fail 'name the new package or the sources: sh update.sh [CTID] PATH-OR-URL'
if [ -z "$source" ] && [ -n "$back" ]; then
  source=$kept/previous-$id.deb
  [ -f "$source" ] || fail "no earlier package of container $id is kept in $kept. Name one: sh update.sh --back $id steward_….deb"
fi
pct status "$id" | grep -q running || fail "container $id does not run. Start it first: pct start $id"
work=$(mktemp -d "${TMPDIR:-/var/tmp}/steward-update.XXXXXX")
pushed=''
trap 'rm -rf "$work"; [ -z "$pushed" ] || inside rm -f /root/steward.deb' EXIT
trap 'exit 130' INT TERM HUP

before=$(installed_version) || fail "Steward is not installed in container $id."
[ -n "$source" ] || find_latest
case $source in
  http://* | https://*) download ;;
  *) [ -d "$source" ] || find_file ;;
esac
[ ! -d "$source" ] || build
check_package
pushed=yes
pct push "$id" "$file" /root/steward.deb
# After an update that was not installed, the newest copy of the data is from the update before it.
# shellcheck disable=SC2016
if [ -n "$back" ] && inside sh -c 'dpkg-deb --fsys-tarfile "$0" | tar --compare -C / ./usr/lib/steward > /dev/null 2>&1' /root/steward.deb; then
  fail "version $version is installed already. Nothing was changed."
fi
mkdir -p "$kept"
previous=$(kept_before)
keep_package

way_back=''
if [ -n "$back" ]; then
  restore_data
elif [ -z "$previous" ]; then
  rm -f "$kept/previous-$id.deb"
  way_back="Go back with the package of version $before, which is not kept here: sh $kept/update.sh --back $id steward_….deb"
else
  # Installing the same package again must not replace the way back.
  [ "$previous" = "$package" ] || ln -sf "$previous" "$kept/previous-$id.deb"
  [ ! -e "$kept/previous-$id.deb" ] || way_back="Go back with: sh $kept/update.sh --back $id"
fi
echo "Replacing version $before with $version in container $id"
inside dpkg --force-confold --install /root/steward.deb > /dev/null 2> "$work/log" ||
  { cat "$work/log" >&2 && fail "the package could not be installed.${way_back:+ $way_back}"; }
ln -sf "$package" "$kept/installed-$id.deb"
if [ -n "$back" ]; then
  rm -f "$kept/previous-$id.deb"
  inside systemctl start steward
# A new file instead of new content, because the shell may still be reading this script.
elif inside cat /usr/share/steward/update.sh > "$kept/update.sh.part" 2> /dev/null || cp "$0" "$kept/update.sh.part"; then
  mv "$kept/update.sh.part" "$kept/update.sh"
fi
wait_until_it_serves
echo "Steward $version runs.${way_back:+ $way_back}"
