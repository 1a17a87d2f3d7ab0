#!/bin/sh
# Makes a container with Steward on this Proxmox VE node, starts it, and prints its address and the code for the first
# start. Run it as root on the node, beside the template or with its path:
#
#   sh install.sh [steward-lxc_….tar.zst]
#
# It asks nothing. These variables change what it chooses:
#   CTID      number of the container                          (the next free one)
#   STORAGE   storage for its disk                             (the one with the most free space)
#   BRIDGE    bridge of its network card                       (vmbr0, else the first one)
#   ADDRESS   dhcp, or an address such as 192.168.1.20/24,gw=192.168.1.1    (dhcp)
#   MEMORY    MiB                                              (512)
#   DISK      GiB                                              (4)
#   NAME      host name                                        (steward)
set -eu

fail() {
  echo "install.sh: $*" >&2
  exit 1
}

[ "$(id -u)" = 0 ] || fail 'run it as root.'
command -v pct > /dev/null || fail 'this is no Proxmox VE node: there is no pct.'

folder=$(dirname "$(readlink -f "$0")")
cache=/var/lib/vz/template/cache
template=${1:-}
if [ -z "$template" ]; then
  # The newest one: beside this script, here, or where PVE keeps templates.
  template=$(ls -t "$folder"/steward-lxc_*.tar.zst ./steward-lxc_*.tar.zst $cache/steward-lxc_*.tar.zst 2> /dev/null | head -n 1)
fi
[ -n "$template" ] || fail 'there is no steward-lxc_….tar.zst here. Name the file: sh install.sh FILE'
[ -f "$template" ] || fail "there is no file $template."
template=$(readlink -f "$template")

case ${ADDRESS:-dhcp} in
  dhcp | */[0-9]*) ;;
  *) fail "ADDRESS needs the length of its network, and a gateway: ADDRESS=$ADDRESS/24,gw=…" ;;
esac

id=${CTID:-$(pvesh get /cluster/nextid)}
if pct status "$id" > /dev/null 2>&1 || qm status "$id" > /dev/null 2>&1; then fail "the number $id is taken."; fi

storage=${STORAGE:-$(pvesm status --content rootdir --enabled 1 | awk 'NR > 1 && $3 == "active" && $6 > most { most = $6; name = $1 } END { print name }')}
[ -n "$storage" ] || fail 'no storage of this node takes disks of containers. Allow it under Datacenter, Storage.'

bridge=${BRIDGE:-}
if [ -z "$bridge" ]; then
  bridges=$(ls -d /sys/class/net/*/bridge 2> /dev/null | cut -d / -f 5 | grep '^vmbr' || true)
  if echo "$bridges" | grep -qx vmbr0; then bridge=vmbr0; else bridge=$(echo "$bridges" | head -n 1); fi
fi
[ -n "$bridge" ] || fail 'this node has no bridge. Make one under System, Network, or name one with BRIDGE=.'

echo "Making container $id (${NAME:-steward}) on storage $storage, with its network on $bridge …"
pct create "$id" "$template" --hostname "${NAME:-steward}" --ostype debian --unprivileged 1 --features nesting=1 \
  --cores 1 --memory "${MEMORY:-512}" --swap 256 --rootfs "$storage:${DISK:-4}" --onboot 1 --tags steward \
  --net0 "name=eth0,bridge=$bridge,ip=${ADDRESS:-dhcp}" --description 'Steward looks after this cluster.' > /dev/null
pct start "$id"

inside() { pct exec "$id" -- "$@" 2> /dev/null; }
echo 'Waiting for Steward and its address …'
address='' code='' begin=$(date +%s)
while :; do
  [ -n "$address" ] || address=$(inside hostname -I | tr ' ' '\n' | grep -m 1 -vE '^(fe80:|169\.254\.|$)' || true)
  [ -n "$code" ] || code=$(inside journalctl -u steward -o cat --no-pager | grep -oE '[2-9A-Z]{4}-[2-9A-Z]{4}-[2-9A-Z]{4}' | tail -n 1 || true)
  waited=$(($(date +%s) - begin))
  # A DHCP server answers within seconds.
  if [ -n "$code" ] && { [ -n "$address" ] || [ $waited -ge 30 ]; } || [ $waited -ge 120 ]; then break; fi
  sleep 1
done

if [ -z "$code" ]; then
  fail "the container runs, but Steward has not started. See: pct exec $id -- journalctl -u steward"
fi
if [ -z "$address" ]; then
  echo "No DHCP server has answered on $bridge. Give the container an address:"
  echo "  pct set $id --net0 name=eth0,bridge=$bridge,ip=192.168.1.20/24,gw=192.168.1.1"
  address=ITS-ADDRESS
fi
case $address in *:*) address="[$address]" ;; esac
cat << TEXT

  Steward is at https://$address:8088
  Code for the first start: $code

  The browser warns about the certificate, because Steward has made it itself.
  Update later with: sh $folder/update.sh $id steward_….deb
TEXT
