#: Cleans up the directory and the SSH keys of a node that was removed from the cluster.
# What is left of a node that is no member any more: every file with its digest.
list_folder() {
  clean timeout 30 find "$root/etc/pve/nodes/$1" -type f -exec sha256sum '{}' + | sed "s|  $root/|  /|" | sort
}
folder_digest() { list_folder "$1" | sha256sum | cut -c 1-64; }
must_be_gone() {
  [ -d "$root/etc/pve/nodes/$1" ] || fail "there is no folder of $1"
  must_be_no_member "$1"
}
must_be_no_member() {
  [ "$(uname -n)" != "$1" ] || fail "$1 is this very node"
  grep -q '^[[:space:]]*ring0_addr:' "$root/etc/pve/corosync.conf" || fail 'the members of the cluster cannot be read'
  ! grep -Eq "^[[:space:]]*name:[[:space:]]*$1[[:space:]]*\$" "$root/etc/pve/corosync.conf" || fail "$1 is a member"
}
show_folder() {
  must_be_gone "$1"
  note info "runs: $asked"
  list_folder "$1" | head -c "$longest"
  printf 'digest %s\n' "$(folder_digest "$1")"
}
remove_folder() {
  must_be_gone "$1"
  [ "$(folder_digest "$1")" = "$2" ] || fail 'the folder is not as it was listed'
  copy=$root/var/backups/steward-node-$1.tar
  note notice "runs: $asked"
  clean timeout 60 tar -C "$root/etc/pve/nodes" -cf "$copy" "$1" || fail 'no copy could be made'
  clean timeout 60 rm -r "$root/etc/pve/nodes/$1" || fail 'it could not be removed'
  echo "removed; a copy is in $copy"
}

# Keys that the cluster took over from a node when it joined. They outlive its removal.
keys=$root/etc/pve/priv/authorized_keys
list_keys() {
  must_be_no_member "$1"
  note info "runs: $asked"
  clean timeout 20 grep -E "[[:blank:]]root@$1\$" "$keys" | head -c "$longest"
  exit 0
}
remove_keys() {
  must_be_no_member "$1"
  has_quorum || fail 'this node has no quorum'
  note notice "runs: $asked"
  clean timeout 20 grep -Ev "[[:blank:]]root@$1\$" "$keys" >"$keys.steward"
  # Nobody else's key may go: an empty list would lock the nodes out of each other.
  [ -s "$keys.steward" ] || { clean rm -f "$keys.steward"; fail 'no other key would be left'; }
  clean timeout 20 mv -T "$keys.steward" "$keys" || fail 'it could not be put in place'
  echo "removed"
}

