#: Previews, starts and reports package upgrades.
# Packages. An upgrade is a unit of its own: neither a lost connection nor a new sshd ends it.
unit=steward-upgrade
log=$root/var/log/$unit.log
apt() { clean DEBIAN_FRONTEND=noninteractive UCF_FORCE_CONFFOLD=1 "$@" 2>&1 </dev/null; }
plan_upgrade() {
  plan=$(apt timeout 60 apt-get -s -o Debug::NoLocking=1 dist-upgrade) || {
    printf '%s\n' "$plan" | tail -n 20
    fail 'apt-get cannot plan an upgrade'
  }
  plan=$(printf '%s\n' "$plan" | grep -E '^(Inst|Remv) ')
  planned=$(printf '%s\n' "$plan" | sha256sum | cut -c 1-64)
}
preview_packages() {
  note info "runs: $asked"
  told=$(apt timeout -k 5 180 apt-get -q -o APT::Update::Error-Mode=any update) || {
    printf '%s\n' "$told" | grep -E '^(Err|E|W):' | tail -n 20
    fail 'the lists of packages could not be refreshed'
  }
  plan_upgrade
  [ ${#plan} -lt $((longest - 100)) ] || fail 'the list is too long to be shown'
  printf '%s\ndigest %s\n' "$plan" "$planned"
}
must_be_planned() {
  plan_upgrade
  [ "$planned" = "$1" ] || fail 'the packages are not as they were shown'
  case "$plan" in *'Remv proxmox-ve '*) fail 'it would remove proxmox-ve' ;; esac
}
upgrade_packages() {
  must_be_planned "$1"
  ! clean timeout 20 systemctl is-active "$unit" >/dev/null 2>&1 || fail 'an upgrade is running'
  note notice "runs: $asked"
  echo "digest $1" >"$log"
  clean timeout 20 systemd-run --quiet --collect "--unit=$unit" "$0" upgrade "$1" </dev/null 2>&1 4>&- || {
    clean rm -f "$log"
    fail 'it could not be started'
  }
  echo 'started'
}
# Runs in the unit. What an upgrade that was cut off has left unfinished is finished first: apt-get does nothing before.
upgrade_now() {
  exec >>"$log" 2>&1 </dev/null
  (
    must_be_planned "$1"
    apt dpkg --force-confdef --force-confold --configure -a &&
      apt apt-get -q -y -o DPkg::Lock::Timeout=120 -o Dpkg::Use-Pty=0 -o Dpkg::Options::=--force-confdef -o Dpkg::Options::=--force-confold dist-upgrade
  )
  status=$?
  note notice "ended with $status: $asked"
  echo "ended with $status"
  exit "$status"
}
# The kernel that starts next is the pinned one, or the newest.
next_kernel() {
  for pin in next-boot-pin proxmox-boot-pin; do
    [ ! -s "$root/etc/kernel/$pin" ] || { head -n 1 "$root/etc/kernel/$pin"; return; }
  done
  find "$root/boot/" -maxdepth 1 -name 'vmlinuz-*' 2>/dev/null | sed 's/.*vmlinuz-//' | sort -V | tail -n 1
}
show_upgrade() {
  note info "runs: $asked"
  if clean timeout 20 systemctl is-active "$unit" >/dev/null 2>&1; then echo 'state running'
  elif [ ! -e "$log" ]; then echo 'state none'
  else
    # Read after the question: it may have ended just then.
    last=$(tail -n 1 "$log")
    case $last in 'ended with '*) echo "state ended ${last#ended with }" ;; *) echo 'state cut-off' ;; esac
  fi
  kernel=$(next_kernel)
  if [ -e "$root/run/reboot-required" ]; then echo 'reboot yes'
  elif [ -z "$kernel" ]; then echo 'reboot unknown'
  elif [ "$kernel" = "$(uname -r)" ]; then echo 'reboot no'
  else echo 'reboot yes'; fi
  head -n 1 "$log" 2>/dev/null
  tail -n +2 "$log" 2>/dev/null | tail -n 40 | head -c "$((longest - 200))"
}

