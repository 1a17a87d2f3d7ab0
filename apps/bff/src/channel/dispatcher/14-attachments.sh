#: Reports the node's mounts and devices, and starts the access test in a container.
# Owners, modes and names of directories are shown, never a file's content.
# stat_path INDEX PATH: `stat -f` always asks a share's server.
stat_path() {
  # shellcheck disable=SC2016
  found=$(clean timeout -s KILL 8 sh -c 'stat -L -c "%f %u %g %t %T" "$0" && stat -f -c "%a %S" "$0" && stat -L -c %d:%i "$0"' "$2" 2>&1)
  case $?:$found in
    0:*) found=$(printf '%s' "$found" | tr '\n' ' ') ;;
    124:* | 137:* | *'Host is down'*) found=hangs ;;
    *'No such file'* | *'Not a directory'*) found=missing ;;
    *'Permission denied'*) found=denied ;;
    *) found=stale ;;
  esac
  echo "$1 $found"
}
# Each line is a path of the node, "list:PATH" for its subdirectories, "real:PATH" without links,
# or "VMID:PATH" for a running container's view.
stat_paths() {
  index=0
  head -n 300 | {
    while IFS= read -r path; do
      case $path in
        /*) stat_path "$index" "$root$path" & ;;
        list:*) clean timeout -s KILL 8 find "$root${path#list:}" -mindepth 1 -maxdepth 1 -type d ! -name '*[[:cntrl:]]*' -printf "$index /%f\\n" | head -n 300 & ;;
        real:*) { found=$(clean timeout -s KILL 8 realpath -m "$root${path#real:}") && printf '%s =%s\n' "$index" "${found#"$root"}" | head -n 1; } & ;;
        *) pid=$(clean timeout 5 lxc-info -pHn "${path%%:*}" </dev/null) && [ -n "$pid" ] && { stat_path "$index" "$root/proc/$pid/root${path#*:}" & } ;;
      esac
      index=$((index + 1))
    done
    wait
  }
}
# shellcheck disable=SC2016
udev_filter='/^P: [^\n]*\/(usb[0-9]|drm\/)/ {
  count = split($0, line, "\n")
  for (at = 1; at <= count; at++) if (line[at] ~ /^([PNS]: |E: PRODUCT=)/) print line[at]
}'
section() { echo "@$1"; sed 's/^/|/'; }
show_attachments() {
  read_input "$1" '(list:|real:|[1-9][0-9]{2,8}:)?/[^[:cntrl:]]*'
  note info "runs: $asked"
  {
    echo '@steward node'
    [ ! -x "$root/usr/libexec/virtiofsd" ] || echo '@virtiofsd yes'
    printf '%s' "$text" | stat_paths | section files
    clean timeout 10 findmnt -rn -o TARGET,FSTYPE,VFS-OPTIONS,SOURCE | grep -Ev '^/(proc|sys|dev)[/ ]|/\.zfs/' | sed 's|[^/ ]*:[^/ ]*@||' | section mounts
    clean timeout 10 findmnt -rn --fstab -o TARGET,FSTYPE | section fstab
    clean timeout 20 udevadm info --export-db | awk -v RS= "$udev_filter" | section devices
    echo @end
  } 2>/dev/null 4>&- | head -c 524288
}

# The path comes from the container's own settings, which this key cannot write. `entry0` is its first lxc.mount.entry.
test_access() {
  settings=$(clean timeout 20 sed '/^\[/,$d' "$root/etc/pve/lxc/$1.conf" 2>/dev/null) || fail 'this node has no such container'
  case $3 in
    mp*) find_path="s/^$3: (.*,)?mp=\\/*([^,]*[^,/]).*/\\/\\2/p" ;;
    dev*) find_path="s/^$3: (.*,)?(path=)?(\\/dev\\/[^,]+).*/\\3/p" ;;
    *)
      settings=$(printf '%s\n' "$settings" | grep '^lxc\.mount\.entry' | sed -n "$((${3#entry} + 1))p")
      find_path='s/^[^ :=]+[ :=]+[^ ]+ +\/*([^ ]*[^ /]).*/\/\1/p'
      ;;
  esac
  path=$(printf '%s\n' "$settings" | sed -En "$find_path" | head -n 1)
  [ -n "$path" ] || fail 'the container has no such setting'
  in_guest 70 "$1" access "$2" "$path"
}

