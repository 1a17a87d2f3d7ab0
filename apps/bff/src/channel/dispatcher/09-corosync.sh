#: Replaces corosync.conf: the shared file with quorum, the local file without.
# follows FILE HIGHEST: what keeps the new text from following that file, or nothing.
follows() {
  printf '%s' "$text" | clean timeout 20 awk -v self="$(uname -n)" -v highest="$2" "$may_follow" "$1" - ||
    echo 'the new text could not be compared with the present one'
}
# The same for the first of several files that it may follow from.
follows_any() {
  highest=$1
  first=
  shift
  for former; do
    [ -s "$former" ] || continue
    wrong=$(follows "$former" "$highest")
    [ -n "$wrong" ] || return
    first=${first:-$wrong}
  done
  echo "${first:-there is no corosync.conf to compare it with}"
}
versions() { sed -n 's/^[[:blank:]]*config_version:[[:blank:]]*\([1-9][0-9]\{0,8\}\)[[:blank:]]*$/\1/p' "$@" 2>/dev/null; }
replace_corosync() {
  file=$root/etc/pve/corosync.conf
  [ "$2" -le 32768 ] || refuse 'too long'
  read_input "$2" "$corosync_line"
  must_be_unchanged "$file" "$1"
  wrong=$(follows "$file" 0)
  [ -z "$wrong" ] || fail "$wrong"
  note notice "runs: $asked"
  clean timeout 20 cp "$file" "$file.bak" || fail 'no copy could be made'
  printf '%s' "$text" >"$file.new" || fail 'it could not be written'
  clean timeout 20 mv "$file.new" "$file" || fail 'it could not be put in place'
  echo "replaced; the former one is $file.bak"
}
# Corosync reads a file of its own, which the cluster file system writes only with quorum. Without, the new text may
# follow from any file that is still there, so that a broken one can be repaired, and is newer than all of them.
replace_local_corosync() {
  file=$root/etc/corosync/corosync.conf
  [ "$2" -le 32768 ] || refuse 'too long'
  read_input "$2" "$corosync_line"
  ! has_quorum || fail 'this node has quorum: change /etc/pve/corosync.conf'
  must_be_unchanged "$file" "$1"
  shared=$root/etc/pve/corosync.conf
  set -- "$file" "$shared" "$file.bak" "$shared.bak"
  wrong=$(follows_any "$(versions "$@" | sort -n | tail -n 1)" "$@")
  [ -z "$wrong" ] || fail "$wrong"
  note notice "runs: $asked"
  [ ! -e "$file" ] || clean timeout 20 cp "$file" "$file.bak" || fail 'no copy could be made'
  put_in_place "$file"
  echo "replaced; corosync reads it when it starts"
}
