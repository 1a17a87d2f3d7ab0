#: The verb `count`.
digest() { lines "$plan" | sha256sum | cut -c 1-64; }
failed() {
  if is_locked; then fact failed locked; else fact failed "$1"; fi
  section words 4000 "$(lines "$out" | tail -n 12 | tail -c 3000)"
}
count() {
  allow 230
  wait_until=$(($(now) + 30))
  section system 4000 "$(lines "$release" | grep -E '^(ID|NAME|VERSION_ID)=')"
  # SELinux lets the guest agent's commands do very little.
  ! grep -q qemu_ga_t "$top/proc/self/attr/current" || fact confined yes
  if is_appliance; then fact unsupported appliance
  elif [ -e "$top/run/ostree-booted" ] || [ ! -w "$top/usr" ]; then fact unsupported read-only
  elif ! find_manager; then fact unsupported no-package-manager
  elif ! patiently "$wait_until" "${manager}_ready"; then failed interrupted
  elif ! patiently "$wait_until" "${manager}_refresh"; then failed refresh
  elif ! patiently "$wait_until" "${manager}_plan"; then failed unreadable
  else
    fact manager "$manager"
    fact digest "$(digest)"
    section plan 350000 "$plan"
    "${manager}_details"
    report_reboot
  fi
}

