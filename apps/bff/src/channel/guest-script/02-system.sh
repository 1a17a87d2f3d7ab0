#: Which system this is, and whether it needs a reboot.
release=$(cat "$top/etc/os-release" || cat "$top/usr/lib/os-release")
field() { lines "$release" | sed -n "s/^$1=//p" | tr -d "\"'"; }
system=$(field ID)

is_appliance() {
  case $system in haos | hassos | talos | openwrt | flatcar | vyos | truenas* | unraid* | ipfire) return 0 ;; esac
  has midclt || has opnsense-version || [ -e "$top/etc/pfSense-rc" ] || [ -d "$top/opt/vyatta" ]
}
# Some systems also package the tools of others, so the family comes first.
find_manager() {
  case " $system $(field ID_LIKE) " in
    *' debian '* | *' ubuntu '*) set -- apt ;;
    *suse*) set -- zypper ;;
    *' fedora '* | *' rhel '*) set -- dnf ;;
    *' alpine '*) set -- apk ;;
    *' arch '*) set -- pacman ;;
    *) set -- apt dnf zypper apk pacman ;;
  esac
  for manager; do
    case $manager in apt) has apt-get && has dpkg ;; *) has "$manager" ;; esac && return
  done
  return 1
}
is_container() {
  [ -e "$top/run/systemd/container" ] || [ -d "$top/dev/.lxc" ] ||
    tr '\0' '\n' <"$top/proc/1/environ" | grep -q '^container='
}
# "POINT OPTIONS TYPE SOURCE ROOT". A share's own options may name its user, and its source a password.
all_mounts() {
  sed -En 's/^[^ ]+ [^ ]+ [^ ]+ ([^ ]+) ([^ ]+) (r[ow])[^ ]* .*- ([^ ]+) ([^ ]+) (r[ow]).*/\2 \3,\6 \4 \5 \1/p' "$top/proc/self/mountinfo" |
    sed 's|[^/ ]*:[^/ ]*@||'
}

# Processes that have loaded a library which an update has replaced since. This script may be one of them.
report_outdated() {
  section outdated 8000 "$(
    for maps in $(grep -lE ' r-xp .* /(usr/)?lib[^ ]*\.so[^ /]* \(deleted\)$' "$top"/proc/[0-9]*/maps); do
      grep -q steward-update "${maps%/*}/cmdline" || cat "${maps%/*}/comm"
    done | sort -u | head -n 100
  )"
}
report_reboot() {
  report_outdated
  if [ -e "$top/run/reboot-required" ] || [ -e "$top/run/reboot-needed" ]; then fact reboot yes
  elif [ "$manager" = dnf ]; then
    if ask dnf -C needs-restarting -r; then fact reboot no; elif mentions 'Reboot is required'; then fact reboot yes; fi
  elif is_container; then fact reboot no
  fi
  # A container runs the node's kernel.
  is_container && return
  fact kernel "$(uname -r)"
  section kernels 4000 "$(for one in "$top"/lib/modules/*/kernel; do [ ! -d "$one" ] || basename "${one%/*}"; done)"
}

