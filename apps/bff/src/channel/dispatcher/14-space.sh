#: Measures and frees space. Nothing here takes a path, or deletes anything that cannot be downloaded again.
# A private view of the root disk has no mounts: it shows the files that they cover, and no share can make it hang.
measure_root() {
  run 60 unshare -m sh -c 'mount -n --bind -o ro / /mnt && cd /mnt || exit
    du -sxB1 var/log/journal var/cache/apt/archives usr/lib/modules/* mnt/pve/* mnt/* media/* 2>/dev/null || :'
}

# list_datasets TYPES NAME: a tool such as sanoid keeps thousands of snapshots, so the list may be long.
list_datasets() {
  longest=4194304
  run 25 zfs list -Hpr -t "$1" -s createtxg -o name,used,usedbysnapshots,usedbyrefreservation,usedbydataset,refreservation,written,userrefs,creation,mountpoint "$2"
}

# run_with_receipt SECONDS NAME COMMAND...: an empty unit notes the success in the journal, where PVE's API shows it.
run_with_receipt() {
  limit=$1
  shift
  # shellcheck disable=SC2016
  run "$limit" sh -c '"$@" && systemd-run -qu "steward-done-$0" true' "$@"
}

# The size is the new total, so a repeated call adds nothing. lvextend never shrinks.
grow_pool() {
  [ "$(clean timeout 30 lvs --noheadings -o segtype "$2" 2>/dev/null | tr -d ' ')" = thin-pool ] || fail 'this is no thin pool'
  run 120 lvextend "$1" "$3m" "$2"
}

