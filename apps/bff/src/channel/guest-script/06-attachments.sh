#: The verb `attachments`, which writes nothing: shares, directories and devices, and who may use them. `parse-attachments.ts` reads its report.
# "UID GID GROUPS NAME" of each kind of process. Kernel threads have no VmRSS.
list_processes() {
  cat "$top"/proc/[0-9]*/status | tr '\t' ' ' |
    sed -n '/^Name:/h; /^[UG]id:/H; /^Groups:/{s/ *$//;s/ /,/g;H;}; /^VmRSS:/{x;s/\n/ /g;p;}' |
    sed -En 's/^Name: (.*) Uid: [0-9]+ ([0-9]+) .* Gid: [0-9]+ ([0-9]+) .* Groups:([0-9,]*)$/\2 \3 0\4 \1/p' |
    sort -u | head -n 400
}
# Without what every system mounts by itself.
list_mounts() {
  all_mounts |
    grep -Ev '^/(proc|sys|run|boot|snap|var/lib/(docker|kubelet|containers|containerd))?[/ ]|^/dev(/(\.lxc[^ ]*|console|full|hugepages|mqueue|null|ptmx|pts|u?random|shm|tty[0-9]*|zero))? |^[^ ]+ [^ ]+ (overlay|squashfs|nsfs|tmpfs [^ ]+ /$)' |
    sed 's/ [^ ]*$//' | head -n 60
}
# The options of fstab may hold a password, so only "noauto" is passed on.
list_fstab() {
  while read -r source point type options rest; do
    case $source in '#'* | *:*@*) continue ;; esac
    case $type in cifs | smb3 | nfs* | virtiofs | fuse*) ;; *) continue ;; esac
    case ,$options, in *,noauto,*) options=noauto ;; *) options=auto ;; esac
    lines "$point $options $type $source"
  done <"$top/etc/fstab" | head -n 30
}

# as_user UID SCRIPT ARGUMENTS...: with the groups that the user's processes have, which may differ from /etc/group.
as_user() {
  uid=$1
  shift
  ids=$(lines "$processes" | sed -n "s/^$uid \([0-9]*\) 0,*\([0-9,]*\) .*/\1,\2/p" | head -n 1)
  account=$(lines "$accounts" | grep -m 1 " $uid [0-9]*\$")
  if [ "$uid" = 0 ]; then set -- /bin/sh -c "$@"
  elif ! setpriv --help | grep -q reuid; then set -- su -s /bin/sh -- "${account%% *}" -c "$@"
  elif [ -n "$ids" ]; then set -- setpriv "--reuid=$uid" "--regid=${ids%%,*}" "--groups=${ids%,}" /bin/sh -c "$@"
  elif [ -n "$account" ]; then set -- setpriv "--reuid=$uid" "--regid=${account##* }" --init-groups /bin/sh -c "$@"
  else set -- setpriv "--reuid=$uid" "--regid=$uid" --clear-groups /bin/sh -c "$@"
  fi
  (cd / && timeout -s KILL "$patience" "$@")
}
# Prints "UID RIGHTS ENTRIES CLOSED UNWRITABLE PATH". Nothing is opened: a serial device would reset.
rights_script='for path; do
  rights=- count=0 closed=0 unwritable=0
  [ ! -e "$path" ] || rights=e
  [ ! -r "$path" ] || { [ -d "$path" ] && [ ! -x "$path" ]; } || rights=${rights}r
  [ ! -w "$path" ] || rights=${rights}w
  for entry in "$path"/*; do
    [ "$entry" != "$path/*" ] || break
    count=$((count + 1))
    case ${entry##*/} in lost+found | [#@\$]*) continue ;; esac
    [ "$count" -le 30 ] && [ ! -L "$entry" ] || continue
    if [ ! -r "$entry" ]; then closed=$((closed + 1))
    elif [ -d "$entry" ] && [ ! -w "$entry" ]; then unwritable=$((unwritable + 1))
    fi
  done
  printf "%s\n" "$0 $rights $count $closed $unwritable $path"
done'

# Unlike `stat`, `stat -f` always asks a share's server.
look_at() {
  found=$(timeout -s KILL "$patience" sh -c 'stat -L -c "%f %u %g %t %T" "$0" && stat -f -c "%a %S" "$0"' "$1" 2>&1)
  case $?:$found in
    0:*) found=$(lines "$found" | tr '\n' ' ') ;;
    124:* | 137:*) found='hangs ' ;;
    *'No such file'*) found='missing ' ;;
    *'Permission denied'*) found='denied ' ;;
    *'Host is down'*) found='hangs ' ;;
    *) found='stale ' ;;
  esac
  lines "$found$1"
}
look_at_all() {
  for point in $(list_mounts | sed 's/ .*//' | sort -u | head -n 24; all_mounts | sed 's/ .*//' | grep -Fxm 1 -- "$target"); do look_at "$(printf '%b' "$(lines "$point" | sed 's/\\/\\0/g')")" & done
  stat -L -c '%f %u %g %t %T 0 0 %n' "$top"/dev/dri/[cr]* "$top"/dev/ttyUSB* "$top"/dev/ttyACM* "$top"/dev/video* "$top"/dev/apex* \
    "$top"/dev/serial/by-*/* "$top"/dev/bus/usb/*/* "$top"/dev/nvidia[0-9c]* | head -n 80
  wait
}
# Prints "UID runs NAMESPACE NAME" of a process, and "UID STATE NAMESPACE PATH" if it has less than the system, as in a
# sandbox of systemd. The input is "UID PROC" of each process. One with a root of its own, as in Docker, has other paths.
sandbox_script='while read -r uid proc; do
  [ "$proc/root/etc/passwd" -ef "$0/etc/passwd" ] && space=$(readlink "$proc/ns/mnt") && read -r name <"$proc/comm" || continue
  printf "%s\n" "$uid runs $space $name"
  for path; do
    if [ -e "$path" ] && [ ! -e "$proc/root$path" ]; then state=hidden
    elif [ -w "$path" ] && [ ! -w "$proc/root$path" ]; then state=read-only
    else continue
    fi
    # A process that has just ended has no paths at all.
    [ ! -e "$proc/root/" ] || printf "%s\n" "$uid $state $space $path"
  done
done'
list_sandboxed() {
  grep -H '^Uid:' "$top"/proc/[0-9]*/status | tr '\t' ' ' | sed -En 's|^(.*)/status:Uid: [0-9]+ ([1-9][0-9]*) .*|\2 \1|p' | head -n 60 |
    timeout -s KILL "$patience" sh -c "$sandbox_script" "$top" "$@" | sort -u
}
# For root and the users of running processes. The input is what `look_at_all` has printed.
list_rights() {
  set --
  while IFS= read -r line; do
    case $line in [0-9a-f]*' '[0-9]*' /'*) set -- "$@" "/${line#* /}" ;; esac
  done
  [ $# -gt 0 ] || return 0
  for uid in $({ lines "0 $tester"; lines "$processes" | sed 's/ .*//' | sort -urn | head -n 12; } | tr ' ' '\n' | sort -u); do
    as_user "$uid" "$rights_script" "$uid" "$@" &
  done
  list_sandboxed "$@" &
  wait
}
report_hardware() {
  section hardware 30000 "$(grep -HE '^(DRIVER|PCI_ID|PRODUCT)=' "$top"/sys/bus/pci/devices/*/uevent "$top"/sys/bus/usb/devices/*/uevent |
    sed 's|.*/sys/bus/\([a-z]*\)/devices/\([^/]*\)/uevent:|\1 \2 |' | head -n 600)"
  section device-files 8000 "$(for link in "$top"/sys/class/drm/renderD* "$top"/sys/class/tty/tty[UA][SC][BM]* "$top"/sys/class/video4linux/* "$top"/sys/class/apex/*; do
    [ ! -L "$link" ] || readlink "$link"
  done | head -n 40)"
}

attachments() {
  has timeout || return
  accounts=$(sed -En 's/^([^: ]+):[^:]*:([0-9]+):([0-9]+):.*/\1 \2 \3/p' "$top/etc/passwd" | head -n 300)
  processes=$(list_processes)
  files=$(look_at_all)
  section accounts 20000 "$accounts"
  section groups 20000 "$(sed -En 's/^([^: ]+):[^:]*:([0-9]+):/\1 \2 /p' "$top/etc/group" | head -n 300)"
  section processes 40000 "$processes"
  section sockets 20000 "$(cat "$top/proc/net/tcp" "$top/proc/net/tcp6" |
    sed -En 's/^ *[0-9]+: ([0-9A-F:]+) [0-9A-F:]+ 0A [^ ]+ [^ ]+ [^ ]+ +([0-9]+) .*/\2 \1/p' | sort -u | head -n 300)"
  section mounts 30000 "$(list_mounts)"
  section fstab 10000 "$(list_fstab)"
  section files 30000 "$files"
  report_hardware
  section rights 100000 "$(lines "$files" | list_rights)"
}

