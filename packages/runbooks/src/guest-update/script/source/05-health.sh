#: The verb `health`. `parse-health.ts` decides what counts.
report_systemd() {
  ask systemctl is-system-running
  case $out in initializing | starting) fact booting yes ;; esac
  ask systemctl list-units --type=service --state=running,reloading,failed --plain --no-legend --full || return
  units=$(lines "$out" | sed -n 's/^[ *]*\([^ ]*\.service\) .*/\1/p')
  out=
  [ -z "$units" ] ||
    ask systemctl show -p Id,Type,ActiveState,Transient,TriggeredBy,BusName,UnitFileState -- $units || return
  section systemd 150000 "$out"
}
report_docker() {
  out=
  # Asking a daemon that was stopped would start it through its socket.
  if grep -qx dockerd "$top"/proc/[0-9]*/comm; then
    ask docker ps -q --no-trunc || return
    ids=$(lines "$out" | grep -Ex '[0-9a-f]{64}')
    out=
    # A container may end between the two questions, which is an error of its own line only.
    [ -z "$ids" ] ||
      ask docker inspect -f '{{.Name}} {{.State.Status}} {{.HostConfig.AutoRemove}} {{with index .State "Health"}}{{.Status}}{{end}}' $ids ||
      mentions '[Nn]o such' || return
  fi
  section docker 60000 "$out"
}
health() {
  deadline=$(($(now) + 40))
  if [ -d "$top/run/systemd/system" ]; then report_systemd
  elif has rc-status; then
    [ ! -e "$top/run/openrc/rc.starting" ] || fact booting yes
    # It also fails if a service has crashed.
    ask rc-status --nocolor --servicelist || mentions crashed && section openrc 60000 "$(lines "$out" | tr -s ' ')"
  fi
  if [ -r "$top/proc/net/tcp" ]; then
    section random-ports 100 "$(cat "$top/proc/sys/net/ipv4/ip_local_port_range")"
    section ports 60000 "$(cat "$top/proc/net/tcp" "$top/proc/net/tcp6" |
      sed -n 's/^ *[0-9]*: \([0-9A-F:]*\) [0-9A-F:]* 0A .*/\1/p' | sort -u)"
  fi
  ! has docker || report_docker
}

