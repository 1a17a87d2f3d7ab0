#!/bin/sh
# Updates Steward in its container on this Proxmox VE node. Run it as root on the node:
#
#   sh update.sh [--back] [CTID] steward_….deb
#
# Without a number, it takes the container with the tag "steward". With --back, the package is the one before, and the
# data from before the update is restored for it.
set -eu

fail() {
  echo "update.sh: $*" >&2
  exit 1
}

[ "$(id -u)" = 0 ] || fail 'run it as root.'
command -v pct > /dev/null || fail 'this is no Proxmox VE node: there is no pct.'

back=''
if [ "${1:-}" = --back ]; then back=yes && shift; fi
case ${1:-} in
  '' | *[!0-9]*) id=${CTID:-$(grep -lsE '^tags: (.*;)?steward(;|$)' /etc/pve/local/lxc/*.conf | head -n 1 | xargs -r basename -s .conf)} ;;
  *) id=$1 && shift ;;
esac
package=${1:-}
[ -n "$id" ] || fail 'no container here has the tag "steward". Name its number: sh update.sh CTID FILE'
[ -f "$package" ] || fail 'name the new package: sh update.sh [CTID] steward_….deb'
pct status "$id" | grep -q running || fail "container $id does not run. Start it first: pct start $id"

before=$(pct exec "$id" -- dpkg-query -W -f '${Version}' steward)
pct push "$id" "$package" /root/steward.deb
trap 'pct exec "$id" -- rm -f /root/steward.deb' EXIT
# Before any data is touched: a download that was cut short only fails when it is unpacked.
name=$(pct exec "$id" -- sh -c 'dpkg-deb --fsys-tarfile "$0" > /dev/null && dpkg-deb --field "$0" Package' /root/steward.deb) || name=''
[ "$name" = steward ] || fail "$package is damaged, or not a Steward package. Nothing was changed."
if [ -n "$back" ]; then
  # After an update that was not installed, the newest copy of the data is from the update before it.
  if pct exec "$id" -- sh -c 'dpkg-deb --fsys-tarfile "$0" | tar --compare -C / ./usr/lib/steward > /dev/null 2>&1' /root/steward.deb; then
    fail "$package is installed already. Nothing was changed."
  fi
  # Only the later version knows which copy of the data is the one before it.
  pct exec "$id" -- systemctl stop steward
  if ! restored=$(pct exec "$id" -- steward restore); then
    pct exec "$id" -- systemctl start steward
    fail "nothing was changed, and version $before runs again."
  fi
  # This script starts it.
  printf '%s\n' "$restored" | sed 's/ Start Steward again\.//'
fi
echo "Replacing version $before in container $id …"
pct exec "$id" -- dpkg --install /root/steward.deb > /dev/null
[ -z "$back" ] || pct exec "$id" -- systemctl start steward
after=$(pct exec "$id" -- dpkg-query -W -f '${Version}' steward)

waited=0
until pct exec "$id" -- /usr/lib/steward/node /usr/lib/steward/health-check.mjs; do
  waited=$((waited + 1))
  [ $waited -lt 60 ] || fail "version $after does not start. See: pct exec $id -- journalctl -u steward"
  sleep 1
done
echo "Steward $after runs."
