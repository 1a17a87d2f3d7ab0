#!/bin/sh
# Creates a container with Steward on this Proxmox VE node, starts it, and prints its address and the set-up code. Run it
# as root on the node. It asks nothing, and installs no software on the node itself.
#
#   sh install.sh [SOURCE [SHA256]]
#   sh install.sh --check              only checks the node
#
# SOURCE is a path or URL of one of these:
#   steward-lxc_….tar.zst   a container template; needs no internet
#   steward_….deb           a package, installed in PVE's Debian 13 template
#   a copy of the sources   a directory or .tar.gz, built inside the new container
# Without SOURCE, it takes a template or package beside this script, or the sources or release that the script is from.
# Without SHA256, the checksum is read from the file SHA256SUMS beside SOURCE. A download must have one of the two.
#
# Variables:
#   CTID      ID of the container                              (the next free one)
#   STORAGE   storage for its disk                             (a local one with snapshots, if there is one)
#   BRIDGE    bridge of its network card                       (vmbr0, else the first one)
#   ADDRESS   dhcp, or an address such as 192.168.1.20/24,gw=192.168.1.1    (dhcp)
#   MEMORY    MiB                                              (512)
#   DISK      GiB                                              (4)
#   NAME      host name                                        (steward)
#   BASE      Debian template for a package or the sources     (debian-13-standard, downloaded if it is missing)
#   KEEP      1 keeps the container if the installation fails
set -eu

# In a published copy of this script: the URL of its template, up to the architecture.
release=

fail() {
  echo "install.sh: $*" >&2
  exit 1
}
began=$(date +%s)
step() {
  seconds=$(($(date +%s) - began))
  printf '[%d:%02d] %s\n' $((seconds / 60)) $((seconds % 60)) "$*"
}
inside() { pct exec "$id" -- env LC_ALL=C.UTF-8 "$@"; }
is_number() { case $1 in '' | 0* | *[!0-9]*) return 1 ;; esac; }

clean_up() {
  status=$?
  trap '' INT TERM HUP
  rm -rf "$work"
  if [ $status = 0 ] || [ -z "$created" ]; then return; fi
  if [ "${KEEP:-}" = 1 ]; then
    echo "Container $id is kept. Remove it with: pct destroy $id --force" >&2
  elif pct destroy "$id" --force --purge > /dev/null; then
    echo "Container $id was removed again. KEEP=1 keeps it for troubleshooting." >&2
  else
    echo "Container $id could not be removed. Remove it with: pct destroy $id --force" >&2
  fi
}

check_settings() {
  is_number "$memory" && [ "$memory" -ge 256 ] || fail "MEMORY is \"$memory\". It must be a number of MiB, at least 256."
  awk -v size="$disk" 'BEGIN { exit !(size ~ /^[0-9]+(\.[0-9]+)?$/ && size >= 1) }' ||
    fail "DISK is \"$disk\". It must be a number of GiB, at least 1."
  case $name in [!a-zA-Z0-9]* | *[!a-zA-Z0-9] | *[!a-zA-Z0-9.-]*) fail "NAME is \"$name\", which is not a host name." ;; esac
  [ "$network" != dhcp ] || return 0
  case $network in */[0-9]*) ;; *) fail "ADDRESS needs the length of its network, and a gateway: ADDRESS=$network/24,gw=…" ;; esac
  echo "$network" | grep -qE '^([0-9]{1,3}\.){3}[0-9]{1,3}/[0-9]{1,2}(,[a-z0-9_]+=[^,]+)*$' ||
    fail "ADDRESS is \"$network\". It must be dhcp, or like 192.168.1.20/24,gw=192.168.1.1."
  if ping -c 1 -W 1 "${network%%/*}" > /dev/null 2>&1; then fail "another device already has the address ${network%%/*}."; fi
}

# Prints the VMIDs that backups, disks, jobs or permissions refer to. PVE's next free VMID ignores them.
referenced_vmids() {
  for listed in $(for content in backup images rootdir; do storages_for $content; done | cut -d ' ' -f 1 | sort -u); do
    pvesm list "$listed" | awk 'NR > 1 && NF == 5 { print $5 }'
  done
  sed -nE 's/^[[:space:]]+(vmid|exclude) //p; s|^acl:[01]:/vms/([0-9]+):.*|\1|p; s/^local: ([0-9]+)-.*/\1/p' \
    /etc/pve/jobs.cfg /etc/pve/user.cfg /etc/pve/replication.cfg 2> /dev/null | tr ',' '\n'
}

# A backup job would let the container's backups push out those of a removed guest with its VMID.
avoid_referenced_vmid() {
  referenced=$(referenced_vmids)
  echo "$referenced" | grep -qx "$id" || return 0
  if [ -n "${CTID:-}" ]; then
    echo "Warning: backups, disks, jobs or permissions still refer to $id. A backup job may prune those backups." >&2
    return
  fi
  guests=$(pvesh get /cluster/resources --type vm --output-format json | grep -oE '"vmid": *[0-9]+' | tr -dc '0-9\n')
  while printf '%s\n' "$referenced" "$guests" | grep -qx "$id"; do id=$((id + 1)); done
}

check_node() {
  # Older versions refuse Debian 13.1 and later (pve-container: debian/changelog, 6.0.10 and 5.3.1).
  installed=$(dpkg-query -W -f '${Version}' pve-container)
  case $installed in [0-5].*) needed=5.3.1 ;; *) needed=6.0.10 ;; esac
  [ -n "${BASE:-}" ] || dpkg --compare-versions "$installed" ge $needed ||
    fail "pve-container $installed cannot create Debian 13 containers; that needs $needed. Update the node first."
  if grep -qs '"quorate": *0' /etc/pve/.members; then fail 'this node has no quorum, so PVE cannot create a container.'; fi

  id=${CTID:-$(pvesh get /cluster/nextid)}
  is_number "$id" && [ "$id" -ge 100 ] && [ ${#id} -le 9 ] || fail "CTID is \"$id\". It must be a number from 100 to 999999999."
  # This also knows the guests of other nodes.
  [ -z "${CTID:-}" ] || pvesh get /cluster/nextid --vmid "$id" > /dev/null 2>&1 || fail "the number $id is taken."
  avoid_referenced_vmid

  links=$(ip -o link show | awk -F ': ' '{ sub(/@.*/, "", $2); print $2 }')
  bridge=${BRIDGE:-$(echo "$links" | grep -E '^vmbr[0-9]+$' | sort -V | head -n 1)}
  [ -n "$bridge" ] || fail 'this node has no bridge. Create one under System, Network, or name one with BRIDGE=.'
  echo "$links" | grep -qxF "$bridge" || fail "this node has no bridge $bridge."
}

# Prints the active storages for one kind of content as "NAME FREE_GIB", the best first: local with snapshots, other local
# ones, then shared ones. On a network share, Steward would hang together with the share, just when it is needed.
storages_for() {
  pvesh get /nodes/localhost/storage --content "$1" --enabled 1 --output-format json | perl -MJSON::PP -0777 -ne '
    sub rank {
      my ($s) = @_;
      return $s->{type} =~ /^(nfs|cifs)$/ ? 4 : $s->{shared} ? ($s->{type} eq "rbd" ? 2 : 3) : $s->{type} =~ /^(zfspool|lvmthin|btrfs)$/ ? 0 : 1;
    }
    printf "%s %d\n", $_->{storage}, $_->{avail} / 2**30
      for sort { rank($a) <=> rank($b) or $b->{avail} <=> $a->{avail} } grep { $_->{active} } @{ decode_json($_) }'
}

choose_storage() {
  storages=$(storages_for rootdir)
  [ -n "$storages" ] || fail 'no active storage of this node takes disks of containers. Allow it under Datacenter, Storage.'
  if [ -n "${STORAGE:-}" ]; then
    names=$(echo "$storages" | cut -d ' ' -f 1 | xargs)
    storages=$(echo "$storages" | awk -v name="$STORAGE" '$1 == name')
    [ -n "$storages" ] || fail "$STORAGE is not an active storage for containers. These are: $names."
  fi
  storage=$(echo "$storages" | awk -v size="$disk" '$2 >= size { print $1; exit }')
  [ -n "$storage" ] || fail "the disk needs $disk GiB. Free GiB: $(echo "$storages" | paste -s -d ,)."
}

default_source() {
  [ -z "$release" ] || { echo "${release}_$architecture.tar.zst" && return; }
  # shellcheck disable=SC2012 # Only ls sorts by time.
  newest=$(ls -t "$folder"/steward-lxc_*.tar.zst ./steward-lxc_*.tar.zst /var/lib/vz/template/cache/steward-lxc_*.tar.zst 2> /dev/null | head -n 1)
  [ -n "$newest" ] || [ ! -f "$folder/build.sh" ] || newest=$(readlink -f "$folder/../..")
  # shellcheck disable=SC2012
  echo "${newest:-$(ls -t "$folder"/steward_*.deb ./steward_*.deb 2> /dev/null | head -n 1)}"
}

# Sets `file` to a local copy of `source`, and compares its checksum. update.sh does the same: each script works alone.
fetch() {
  file_name=$(basename "${source%%\?*}" | sed 's/%2[Bb]/+/g')
  case $source in
    http://* | https://*) sums=$([ -n "$checksum" ] || curl -fsL --connect-timeout 15 "${source%/*}/SHA256SUMS" || true) file=$work/$file_name ;;
    *) sums=$(cat "$(dirname "$source")/SHA256SUMS" 2> /dev/null || true) file=$(readlink -f "$source") ;;
  esac
  [ -n "$checksum" ] || checksum=$(echo "$sums" | awk -v name="$(basename "$file")" '$2 == name || $2 == "*" name { print $1; exit }')
  if [ "$file" = "$work/$file_name" ]; then
    curl -fsSL --connect-timeout 15 --range 0-0 -o /dev/null "$source" || fail "cannot download $source."
    [ -n "$checksum" ] || fail "no SHA256SUMS beside $source lists it. Add its checksum: sh install.sh URL SHA256"
    [ "$(df -Pm "$work" | awk 'NR == 2 { print $4 }')" -ge 500 ] || fail "the download needs 500 MiB of free space in $work."
    step "Downloading $source"
    curl -fL --progress-bar --connect-timeout 15 -o "$file" "$source" || fail "cannot download $source."
  fi
  [ -n "$checksum" ] || return 0
  actual=$(sha256sum < "$file" | cut -c 1-64)
  [ "$actual" = "$(echo "$checksum" | tr A-F a-f)" ] || fail "the checksum of $file_name is $actual, not $checksum."
}

# Sets `kind` and `file`.
check_source() {
  case $source in
    '') fail 'there is no template, package or copy of the sources here. Name one: sh install.sh PATH-OR-URL' ;;
    http://* | https://*) ;;
    *) [ -e "$source" ] || fail "there is no file $source." ;;
  esac
  [ -z "$checksum" ] || echo "$checksum" | grep -qxE '[0-9a-fA-F]{64}' || fail "\"$checksum\" is not a SHA-256 checksum."
  if [ -d "$source" ]; then
    kind=sources file=$(readlink -f "$source")
  else
    case ${source%%\?*} in
      *.deb) kind=package ;;
      *steward-lxc* | *.tar.zst | *.tar.xz) kind=template ;;
      *.tar.gz | *.tgz) kind=sources ;;
      *) fail "$source is not a template (.tar.zst), a package (.deb) or a copy of the sources (a directory or .tar.gz)." ;;
    esac
    case ${source%%\?*} in *_amd64.*) check_architecture amd64 ;; *_arm64.*) check_architecture arm64 ;; esac
    fetch
  fi
  case $kind in
    template) tar -tf "$file" 2> /dev/null > "$work/list" && grep -q 'usr/lib/steward/steward$' "$work/list" ||
      fail "$source is damaged, or not a Steward template." ;;
    package)
      dpkg-deb --fsys-tarfile "$file" > /dev/null 2>&1 && [ "$(dpkg-deb --field "$file" Package)" = steward ] ||
        fail "$source is damaged, or not a Steward package."
      check_architecture "$(dpkg-deb --field "$file" Architecture)"
      ;;
    sources)
      if [ -f "$file" ]; then
        mkdir "$work/sources"
        tar -xf "$file" -C "$work/sources" --no-same-owner || fail "$source is damaged."
        file=$(find "$work/sources" -maxdepth 2 -name pnpm-workspace.yaml -printf %h -quit)
      fi
      [ -f "$file/deploy/lxc/build.sh" ] || fail "$source is not a copy of Steward's sources."
      awk -v size="$disk" 'BEGIN { exit !(size >= 4) }' || fail 'the build needs DISK=4 or more.'
      case $network in dhcp | *,gw=*) ;; *) fail "the build needs the internet, so add a gateway: ADDRESS=$network,gw=…" ;; esac
      sh "$file/deploy/lxc/build.sh" --check
      ;;
  esac
}

check_architecture() { [ "$1" = "$architecture" ] || fail "$source is for $1, and this node is $architecture."; }

# Sets `template` to PVE's own Debian 13 template.
find_base() {
  template=${BASE:-}
  if [ -n "$template" ]; then
    [ -f "$template" ] || [ -f "$(pvesm path "$template" 2> /dev/null)" ] || fail "BASE is $template, which does not exist."
    [ ! -f "$template" ] || template=$(readlink -f "$template")
    return
  fi
  pattern="debian-13-standard_[^ ]*_$architecture\.tar\.[a-z]*"
  places=$(storages_for vztmpl | cut -d ' ' -f 1)
  [ -n "$places" ] || fail 'no active storage of this node takes container templates. Allow it under Datacenter, Storage.'
  for place in $places; do
    template=$(pveam list "$place" | grep -o "^[^ ]*/$pattern" | sort -V | tail -n 1)
    [ -z "$template" ] || return 0
  done
  place=$(echo "$places" | head -n 1)
  step "Downloading Debian 13 from Proxmox to storage $place"
  pveam update > /dev/null 2>&1 || true
  offered=$(pveam available --section system 2> /dev/null | grep -o "$pattern" | sort -V | tail -n 1)
  [ -n "$offered" ] && pveam download "$place" "$offered" ||
    fail "PVE cannot download its Debian 13 template. Check the node's DNS and internet access, or use Steward's template, which needs neither."
  template=$place:vztmpl/$offered
}

# Sets `address`. A router's IPv6 address often arrives before the DHCP lease, so IPv4 gets 30 seconds.
wait_for_address() {
  for _ in $(seq 30); do
    addresses=$(inside hostname -I 2> /dev/null | tr ' ' '\n' | grep -vE '^(fe80:|169\.254\.|$)' || true)
    address=$(echo "$addresses" | grep -m 1 -v : || true)
    [ -z "$address" ] || return 0
    sleep 1
  done
  address=$(echo "$addresses" | head -n 1)
}

# The set-up then connects to this node without asking for its address and certificate.
pass_node_on() {
  node=$(ip -o -4 address show dev "$bridge" scope global | awk '{ sub(/\/.*/, "", $4); print $4; exit }')
  [ -n "$node" ] || node=$(hostname -i | cut -d ' ' -f 1)
  case $node in *:*) node="[$node]" ;; esac
  certificate=/etc/pve/local/pveproxy-ssl.pem
  [ -e $certificate ] || certificate=/etc/pve/local/pve-ssl.pem
  fingerprint=$(openssl x509 -noout -fingerprint -sha256 -in $certificate | cut -d = -f 2)
  # Not in /etc/default/steward: dpkg would then treat that file as changed by the user.
  printf '[Service]\nEnvironment=STEWARD_SETUP_ADDRESS=%s:8006 STEWARD_SETUP_FINGERPRINT=%s\n' "$node" "$fingerprint" > "$work/setup.conf"
  inside mkdir -p /etc/systemd/system/steward.service.d
  pct push "$id" "$work/setup.conf" /etc/systemd/system/steward.service.d/setup.conf
  inside systemctl daemon-reload
}

# Sets `code`. Each start has its own, so only the log of the present one counts.
wait_for_code() {
  for _ in $(seq 90); do
    # shellcheck disable=SC2016
    code=$(inside sh -c 'journalctl -o cat --no-pager "_SYSTEMD_INVOCATION_ID=$(systemctl show -P InvocationID steward)"' 2> /dev/null |
      grep -oE '[2-9A-Z]{4}-[2-9A-Z]{4}-[2-9A-Z]{4}' | tail -n 1)
    [ -z "$code" ] || return 0
    sleep 1
  done
  inside journalctl -u steward -n 20 --no-pager >&2 || true
  fail 'Steward does not start in the container. Its log is above.'
}

# Keeps update.sh and this package on the node, so that the first update can be rolled back.
keep_for_updates() {
  mkdir -p "$kept"
  if inside cat /usr/share/steward/update.sh > "$work/update.sh" 2> /dev/null || cp "$folder/update.sh" "$work/update.sh" 2> /dev/null; then
    cp "$work/update.sh" "$kept/update.sh"
  fi
  # Templates before 0.2.0 do not contain their package.
  inside test -f /root/steward.deb || return 0
  pct pull "$id" /root/steward.deb "$work/installed.deb"
  inside rm /root/steward.deb
  # shellcheck disable=SC2016
  package=$(dpkg-deb --show --showformat 'steward_${Version}_${Architecture}' "$work/installed.deb")
  if [ -e "$kept/$package.deb" ] && ! cmp -s "$work/installed.deb" "$kept/$package.deb"; then
    package=$package.$(sha256sum < "$work/installed.deb" | cut -c 1-8)
  fi
  mv "$work/installed.deb" "$kept/$package.deb"
  ln -sf "$package.deb" "$kept/installed-$id.deb"
  rm -f "$kept/previous-$id.deb"
}

case ${1:-} in
  -h | --help) sed -n '2,/^set /s/^# \{0,1\}//p' "$0" && exit ;;
  --check) ;;
  -*) fail "there is no option $1. See: sh install.sh --help" ;;
esac
[ "$(id -u)" = 0 ] || fail 'run it as root.'
command -v pct > /dev/null || fail 'this is not a Proxmox VE node: there is no pct.'
# PVE unpacks the template as an unprivileged user.
umask 022

folder=$(dirname "$(readlink -f "$0")")
kept=$HOME/steward
architecture=$(dpkg --print-architecture)
name=${NAME:-steward} memory=${MEMORY:-512} disk=${DISK:-4} network=${ADDRESS:-dhcp}
created=''
work=$(mktemp -d "${TMPDIR:-/var/tmp}/steward-install.XXXXXX")
trap clean_up EXIT
trap 'exit 130' INT TERM HUP

step 'Checking the node'
check_settings
check_node
choose_storage
if [ "${1:-}" = --check ]; then
  echo "This node ($architecture) can create container $id on storage $storage and bridge $bridge."
  exit
fi
source=${1:-$(default_source)} checksum=${2:-}
[ -z "$source" ] || step "Checking $source"
check_source
if [ "$kind" = template ]; then template=$file; else find_base; fi

step "Creating container $id ($name) on storage $storage and bridge $bridge"
pct create "$id" "$template" --hostname "$name" --ostype debian --unprivileged 1 --features nesting=1 \
  --cores 1 --memory "$memory" --swap 256 --rootfs "$storage:$disk" --onboot 1 --tags steward \
  --net0 "name=eth0,bridge=$bridge,ip=$network" --description 'Steward looks after this cluster.' > "$work/log" 2>&1 ||
  { cat "$work/log" >&2 && fail 'PVE could not create the container.'; }
created=yes
step 'Starting it and waiting for its address'
pct start "$id" || fail 'PVE could not start the container.'
wait_for_address
# Programs inside cannot talk to systemd before it has started.
for _ in $(seq 30); do inside systemctl show -P Version > /dev/null 2>&1 && break || sleep 1; done
pass_node_on

if [ "$kind" = sources ]; then
  [ -n "$address" ] || fail "no DHCP server has answered on $bridge, and the build needs the internet. Set ADDRESS=192.168.1.20/24,gw=192.168.1.1."
  step 'Building Steward in the container; this takes about 5 minutes'
  sh "$file/deploy/lxc/build.sh" "$id" "$work/built.deb"
  file=$work/built.deb
fi
if [ "$kind" = template ]; then
  step 'Starting Steward'
  inside systemctl restart steward
else
  step 'Installing and starting Steward'
  pct push "$id" "$file" /root/steward.deb
  inside dpkg --install /root/steward.deb > "$work/log" 2>&1 ||
    { cat "$work/log" >&2 && fail 'the package could not be installed in the container.'; }
fi
case $address in
  *:*)
    inside sed -i 's/^STEWARD_HOST=.*/STEWARD_HOST=::/' /etc/default/steward
    inside systemctl restart steward
    address="[$address]"
    ;;
esac
keep_for_updates
wait_for_code
step 'Done'

if [ -z "$address" ]; then
  echo "No DHCP server has answered on $bridge. Give the container an address:"
  echo "  pct set $id --net0 name=eth0,bridge=$bridge,ip=192.168.1.20/24,gw=192.168.1.1"
  address=ITS-ADDRESS
fi
if grep -qs '^latest=.' "$kept/update.sh"; then argument=''; else argument=' PACKAGE-OR-SOURCES'; fi
cat << TEXT

  Steward is at https://$address:8088
  Code for the first start: $code

  The browser warns about the certificate, because Steward has made it itself.
  Update later with: sh $kept/update.sh $id$argument
TEXT
