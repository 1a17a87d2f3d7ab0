#: Moves the configuration of a guest away from an offline node.
# "NODEID ONLINE" of a member, as the cluster file system sees it; nothing for a node that is none.
member() { sed -n "s/^ *\"$1\": { \"id\": \([0-9]*\), \"online\": \([01]\).*/\1 \2/p" "$root/etc/pve/.members" 2>/dev/null; }
has_quorum() { grep -q '"quorate": 1' "$root/etc/pve/.members" 2>/dev/null; }
# The node that a guest is taken from must be off: two nodes that run one guest destroy its disks. A node whose cluster
# file system has stopped is not online there, but corosync still hears it.
must_be_silent() {
  state=$(member "$1")
  [ "${state#* }" != 1 ] || fail "$1 is online"
  [ -z "$state" ] && return
  heard=$(clean timeout 20 pvecm nodes </dev/null 2>/dev/null | awk '/^ *[0-9]+ / { print $1 }')
  [ -n "$heard" ] || fail 'corosync cannot tell which nodes it hears'
  ! printf '%s\n' "$heard" | grep -qx "${state% *}" || fail "$1 is still heard by corosync"
}
# move_config KIND VMID FROM TO
move_config() {
  folder=$1
  [ "$1" = lxc ] || folder=qemu-server
  from=$root/etc/pve/nodes/$3/$folder/$2.conf
  to=$root/etc/pve/nodes/$4
  has_quorum || fail 'this node has no quorum'
  [ -n "$(member "$4")" ] || fail "$4 is no member"
  [ -f "$from" ] || fail "$3 has no such guest"
  [ ! -e "$to/qemu-server/$2.conf" ] && [ ! -e "$to/lxc/$2.conf" ] || fail "$4 has a guest $2"
  must_be_silent "$3"
  note notice "runs: $asked"
  clean timeout 20 mv -T "$from" "$to/$folder/$2.conf" || fail 'it could not be moved'
  echo "moved to $4"
}

