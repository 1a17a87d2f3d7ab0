#: Reads Docker's containers and their logs, for `inspect` and for the verbs of applications.
dock() { timely docker "$@"; }
label=com.docker.compose
#: Each fact is a JSON array on its own line. `.Id` makes Docker use the daemon's raw reply, which is the same in every
#: version of the client; there, a key that may be missing needs `index`.
container_rows='{{if .Id}}["container",{{json .Name}},{{json .Config.Image}},{{json .Image}},{{json .State.Status}},{{.State.ExitCode}},"{{with index .State "Health"}}{{.Status}}{{end}}",{{.RestartCount}},{{json .State.StartedAt}},{{json .HostConfig.RestartPolicy.Name}},{{.State.Pid}}]
["host",{{json (printf "%.10s" .HostConfig.NetworkMode)}},{{.State.OOMKilled}}]
{{range $k,$v := .Config.Labels}}["label",{{json $k}},{{json (printf "%.400s" $v)}}]
{{end}}{{range $k,$v := .NetworkSettings.Ports}}{{range $v}}["port",{{json $k}},{{json .HostIp}},{{json .HostPort}}]
{{end}}{{end}}{{range .NetworkSettings.Networks}}["address",{{json .IPAddress}},{{json .GlobalIPv6Address}}]
{{end}}{{range .Mounts}}["mount",{{json .Source}},{{json .Type}},{{json (index . "Name")}},{{.RW}}]
{{end}}{{end}}'
#: Other labels may hold passwords, as those for a proxy's login do.
needed_labels='com\.docker\.(compose\.(project(\.working_dir)?|service|oneoff|config-hash)|swarm\.service\.name)|org\.opencontainers\.image\.title|(coolify|runtipi)\.managed|com\.centurylinklabs\.watchtower\.(enable|monitor-only)|homepage\.href|glance\.url|caddy(_[0-9]+)?|traefik\.http\.routers\.[^."]+\.(rule|entrypoints|tls|tls\.certresolver)'

#: inspect_all FORMAT FILTERS...: a container may end between the two questions, which is an error of its own line only.
inspect_all() {
  format=$1
  shift
  ids=$(dock ps -aq "$@") || return
  [ -z "$ids" ] || dock container inspect -f "$format" $ids || { [ $? = 1 ] && dock ps -q >/dev/null; }
}
#: Sets $rows, and $brief to "NAME REFERENCE IMAGE STATUS EXIT PID RESTARTS HEALTH" of each container.
read_containers() {
  docker_runs && rows=$(inspect_all "$container_rows" "$@") || return
  #: A proxy's rule can also compare a header or a query with a key.
  rows=$(lines "$rows" | sed -En "/^\[\"label\",/{/^\[\"label\",\"($needed_labels)\",/!d;/(Header|Query)[A-Za-z]*\(/d;};/./p")
  brief=$(lines "$rows" | sed -En 's/^\["container","\/([^" ]+)","([^" ]+)","([^" ]+)","([a-z]+)",([-0-9]+),"([a-z]*)",([0-9]+),.*,([0-9]+)]$/\1 \2 \3 \4 \5 \8 \7 \6/p')
  fact now "$(now)"
  section containers 280000 "$rows"
}
report_logs() {
  section logs 70000 "$(
    lines "$brief" | while read -r name _ _ status code _ restarts health; do
      case $status:$code:$health in
        exited:0:* | created:0:*) [ "$verb" = app ] || continue ;;
        running:*:unhealthy | restarting:* | exited:* | created:*) ;;
        #: Between its crashes, a container is running.
        *) [ "$restarts" != 0 ] || lines "$web" | grep -q "^$name [0-9]* 5" || continue ;;
      esac
      echo "$name $status$health"
    done | head -n 20 | while read -r name status; do
      #: The times put its two streams in order. Why its health check fails, or its start, is not in its log.
      {
        dock logs -t --tail 8 "$name" 2>&1 | sort | sed -E 's/^[0-9T:.-]+Z //'
        case $status in
          runningunhealthy) dock container inspect -f '{{range .State.Health.Log}}{{println .Output}}{{end}}' "$name" | grep . | tail -n 1 ;;
          created* | exited*) dock container inspect -f '{{.State.Error}}' "$name" ;;
        esac
      } | grep . | from "$name"
    done
  )"
}
report_failed_containers() { ! read_containers -f "label=$label.config-hash" || report_logs; }

