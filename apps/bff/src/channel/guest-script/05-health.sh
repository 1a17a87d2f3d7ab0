#: The verb `health`. `parse-health.ts` decides what counts.
unit_names() { lines "$out" | sed -n 's/^[ *]*\([^ ]*\.service\) .*/\1/p'; }
report_systemd() {
  ask systemctl is-system-running
  case $out in initializing | starting) fact booting yes ;; esac
  ask systemctl list-units --type=service --state=running,reloading,failed --plain --no-legend --full || return
  units=$(unit_names)
  out=
  [ -z "$units" ] ||
    ask systemctl show -p Id,Type,ActiveState,Transient,TriggeredBy,BusName,UnitFileState -- $units || return
  section systemd 150000 "$out"
}
# Asking a daemon that was stopped would start it through its socket.
docker_runs() { has docker && grep -qx dockerd "$top"/proc/[0-9]*/comm; }
report_docker() {
  out=
  if docker_runs; then
    ask docker ps -q --no-trunc || return
    ids=$(lines "$out" | grep -Ex '[0-9a-f]{64}')
    out=
    # A container may end between the two questions, which is an error of its own line only.
    [ -z "$ids" ] ||
      ask docker inspect -f '{{.Name}} {{.State.Status}} {{.HostConfig.AutoRemove}} {{with index .State "Health"}}{{.Status}}{{end}} restart={{.HostConfig.RestartPolicy.Name}}' $ids ||
      mentions '[Nn]o such' || return
  fi
  section docker 60000 "$out"
}
# from SOURCE: the end of a log, with its source before each line.
from() { tail -n 8 | cut -c 1-300 | while read -r line; do lines "$1 $line"; done; }
# The last words of whatever has failed. A rollback erases these logs.
recent_errors() {
  if [ -d "$top/run/systemd/system" ]; then
    ask systemctl list-units --type=service --state=failed,auto-restart --plain --no-legend --full
    for unit in $(unit_names | head -n 8); do
      ask journalctl -q -b -n 8 -o cat "_SYSTEMD_UNIT=$unit" && lines "$out" | from "$unit"
    done
  elif has rc-status; then
    # A service that cannot start is "stopped", and one that its supervisor has given up is "failed".
    ask rc-status --nocolor
    for unit in $(lines "$out" | sed -En 's/^ *([^ ]+) +\[ *(crashed|failed|stopped).*/\1/p' | sort -u | head -n 8); do
      tail -n 500 "$top/var/log/messages" | grep -F "$unit" | grep -vF "ERROR: $unit failed to start" | from "$unit"
    done
  fi
  if docker_runs && ask docker ps -n 4 -f status=restarting -f status=exited --format '{{.Names}}'; then
    for name in $out; do ask docker logs --tail 8 "$name" && lines "$out" | from "$name"; done
  fi
  lines "$web" | grep -q ' 5' || return 0
  {
    ask journalctl -q -n 200 --since -20s -o cat && lines "$out"
    for server in nginx apache2 httpd lighttpd; do
      find "$top/var/log/$server" -name '*error?log' -mmin -1 -exec tail -n 3 {} \;
    done
  } | grep -iE 'error|fatal|exception|cannot' | from web
}
listening_sockets() {
  cat "$top/proc/net/tcp" "$top/proc/net/tcp6" | sed -n 's/^ *[0-9]*: \([0-9A-F:]*\) [0-9A-F:]* 0A .*/\1/p' | sort -u
}
health() {
  web=
  allow 40
  if [ -d "$top/run/systemd/system" ]; then report_systemd
  elif has rc-status; then
    [ ! -e "$top/run/openrc/rc.starting" ] || fact booting yes
    # It also fails if a service has crashed.
    ask rc-status --nocolor --servicelist || mentions crashed && section openrc 60000 "$(lines "$out" | tr -s ' ')"
    section openrc-manual 8000 "$(rc-status --nocolor --manual | tr -s ' ')"
  fi
  if [ -r "$top/proc/net/tcp" ]; then
    section random-ports 100 "$(cat "$top/proc/sys/net/ipv4/ip_local_port_range")"
    sockets=$(listening_sockets)
    section ports 60000 "$sockets"
    report_web
  fi
  report_network
  ! has docker || report_docker
  section errors 40000 "$(recent_errors)"
}

