#: The verb `inspect`, which writes nothing. `parse-inspection.ts` reads its report.
report_file_systems() {
  set --
  seen=' '
  # Only local types, because a share whose server is gone would never answer.
  while read -r device mount type options rest; do
    case $type:$mount in
      *:/var/lib/docker/* | *:/var/lib/kubelet/*) continue ;;
      tmpfs:/tmp | tmpfs:/run | tmpfs:/var/log | overlay:/) device=$mount ;;
      ext[234]:* | xfs:* | btrfs:* | zfs:* | f2fs:* | vfat:* | bcachefs:*) ;;
      *) continue ;;
    esac
    case $options in rw*) ;; *) continue ;; esac
    case $seen in *" $device "*) continue ;; esac
    seen="$seen$device "
    [ $# -ge 50 ] || set -- "$@" "$(printf '%b' "$mount")"
  done <"$top/proc/mounts"
  [ $# -gt 0 ] || return
  ask stat -f -c '%S %b %a %c %d %n' "$@"
  section file-systems 16000 "$out"
}
report_cloud_init() {
  if [ -r "$top/run/cloud-init/result.json" ]; then
    section cloud-init-result 30000 "$(cat "$top/run/cloud-init/result.json")"
  elif [ -e "$top/run/cloud-init/status.json" ]; then fact cloud-init running
  elif ! has cloud-init; then fact cloud-init absent
  elif [ -e "$top/run/cloud-init/disabled" ] || [ -e "$top/etc/cloud/cloud-init.disabled" ]; then fact cloud-init disabled
  fi
}
report_failed_services() {
  if [ -d "$top/run/systemd/system" ]; then
    ask systemctl list-units --type=service --state=failed,auto-restart --plain --no-legend --full || return
    units=$(unit_names | head -n 30)
    out=
    [ -z "$units" ] || ask systemctl show -p Id,Result,ExecMainCode,ExecMainStatus -- $units || return
    section failed-units 16000 "$out"
  elif has rc-status; then
    ask rc-status --nocolor || mentions crashed && section openrc 60000 "$(lines "$out" | tr -s ' ')"
  fi
  if docker_runs; then
    ask docker ps -f status=restarting --format '{{.Names}} {{.Status}}' && section restarting 8000 "$out"
  fi
  section errors 40000 "$(recent_errors)"
}
report_inside() {
  ask ip -o link show && section links 60000 "$(lines "$out" | tr -s ' ')"
  report_network
  [ ! -r "$top/proc/net/tcp" ] || section ports 60000 "$(listening_sockets)"
  section memory 200 "$(grep -E '^Mem(Total|Available):' "$top/proc/meminfo")"
  report_cloud_init
  report_file_systems
  report_failed_services
  report_failed_containers
}
inspect() {
  web=
  allow 9
  ! find_nameservers || section nameservers 1000 "$nameservers"
  # The results wait in the pipe, so no temporary file is needed: the disk may be full.
  probe_all | {
    report_inside </dev/null
    section probes 4000 "$(cat)"
  }
  attachments
}

