#: The verbs `apps`, `app` and `app-restart`. The parsers in `applications` read their reports.
report_images() {
  section images 60000 "$([ $# = 0 ] || dock image inspect -f '["image",{{json .Id}},{{.Size}},{{with index .Config "Labels"}}{{json (printf "%.120s" (or (index . "org.opencontainers.image.version") ""))}}{{else}}""{{end}}]{{range .RepoDigests}}
["digest",{{json .}}]{{end}}' "$@")"
}
#: "NAME PORT STATUS" of each published port that usually speaks HTTP, inside its container or outside.
probe_ports() {
  probed=0 seen=
  while IFS='"' read -r _ kind _ first _ host _ port _; do
    case $kind:$first in container:*) name=${first#/} seen= ;; port:*/tcp) ;; *) continue ;; esac
    [ "$kind" = port ] && [ "$port" != "$seen" ] || continue
    seen=$port
    is_web_port "$port" || is_web_port "${first%/*}" && [ $((probed += 1)) -le 60 ] || continue
    case $host in '' | 0.0.0.0) host=127.0.0.1 ;; ::) host=::1 ;; esac
    { code=$(http_status "$host" "$port"); echo "$name $port ${code:--}"; } &
  done
  wait
}
report_containers() {
  report_images $(lines "$brief" | cut -d ' ' -f 3 | sort -u)
  web=$(lines "$rows" | probe_ports)
  section web 10000 "$web"
  report_logs
}
app() { ! read_containers -f "label=$label.project=$project" -f "label=$label.config-hash" || report_containers; }
is_steward() { [ -n "$(dock ps -aq -f "label=$label.project=$project" -f label=org.opencontainers.image.title=Steward)" ]; }
restart_service() {
  allow 80
  docker_runs && ! is_steward &&
    dock restart $(dock ps -aq -f "label=$label.project=$project" -f "label=$label.service=$1" -f "label=$label.oneoff=False") >/dev/null
  allow 25
}

#: "KIND GIVEN RESOLVED ." with tabs. A share whose server is gone never answers. JSON has escaped every odd character
#: of a given path, and such a path is left out: the parser then calls its place unknown.
resolve_paths() {
  sed -En 's/^\["(mount|volume|root|store)","(\/[^"\\]*)".*/\2/p' | sort -u | while IFS= read -r path && in_time; do
    timeout -s KILL 3 sh -c 'kind=data; [ -d "$0/." ] || [ -f "$0" ] || [ ! -e "$0" ] || kind=special
      real=$(readlink -f "$0") && case $real in *[[:cntrl:]]*) ;; *) printf "%s\t%s\t%s\t.\n" $kind "$0" "$real" ;; esac' "$path"
  done
}
#: "PATH PARTS MAPPER-NAME MODEL DRIVE" with tabs.
list_disks() {
  for disk in "$top"/sys/class/block/*; do
    case ${disk##*/} in loop* | ram* | zram* | sr* | fd*) continue ;; esac
    [ "$(cat "$disk/size")" = 0 ] || printf '%s\t%s\t%s\t%s\t%s\n' "$(readlink "$disk")" "$(ls "$disk/slaves" | tr '\n' ' ')" \
      "$(cat "$disk/dm/name")" "$(cat "$disk/device/model")" "$(tr -c 'a-z0-9-' '\n' <"$disk/device/vpd_pg83" | grep -Eom 1 'drive-scsi[0-9]+')"
  done
}
#: The option `o` may hold a password, and so may the device of a share. Only a bind mount's device is printed.
volume_rows='["volume",{{$to := ""}}{{range split (index .Options "o") ","}}{{if eq . "bind" "rbind"}}{{$to = index $.Options "device"}}{{end}}{{end}}{{json $to}},{{json .Name}},{{json .Driver}},{{json (index .Options "type")}}]'
#: Sets $root, and $store to the directory of the images and of the containers' own layers. `data-root` does not move
#: containerd's image store, which Docker uses from version 29 on. Fails for Docker's own store.
find_store() {
  root=$(dock info -f '{{.DockerRootDir}}')
  store=$root
  dock info -f '{{.DriverStatus}}' | grep -q io.containerd.snapshotter || return
  store=$({
    sed -En 's|^[^ ]+ [^ ]*/rootfs/[a-z-]+/[0-9a-f]{64} .*upperdir=(/[^, ]*)/io\.containerd\.snapshotter.*|\1|p' "$top/proc/mounts"
    sed -En "s/^root *= *[\"'](.+)[\"'].*/\1/p" "$top/etc/containerd/config.toml"
    [ -d "$top/var/lib/containerd" ] && echo /var/lib/containerd || lines "$root"
  } | head -n 1)
}
report_storage() {
  #: Before Docker 29.8, `image inspect` only has the compressed size there.
  ! find_store || section sizes 60000 "$(dock image ls -a --no-trunc --format '{{.ID}} {{.Size}}' | grep -F "$(lines "$brief" | column 3)")"
  volumes=$(
    lines "[\"root\",\"$root\"]"
    [ "$store" = "$root" ] || lines "[\"store\",\"$store\"]"
    dock volume inspect -f "$volume_rows" -- $(lines "$rows" | sed -En 's/^\["mount",.*,"volume","([A-Za-z0-9_.-]+)",[a-z]+]$/\1/p' | sort -u)
  )
  section volumes 40000 "$volumes"
  fact free "$(timely stat -f -c '%S %a' "$root")"
  [ "$store" = "$root" ] || fact store-free "$(timely stat -f -c '%S %a' "$store")"
  section paths 60000 "$(lines "$rows
$volumes" | resolve_paths)"
  #: Without the kernel's own mounts, and those that Docker makes for each container.
  section mounts 60000 "$(all_mounts | grep -Ev '^/(proc|sys|snap)/|^[^ ]+ [^ ]+ nsfs |^[^ ]*/[0-9a-f]{64}(/merged|/mounts/[a-z]+|/rootfs)? ')"
  is_container || section disks 30000 "$(list_disks)"
}
#: Connections to the ports of SQL Server, Oracle, MySQL, PostgreSQL, Redis and MongoDB.
report_databases() {
  section addresses 10000 "$(timely ip -o addr show | sed -En 's/.* inet6? ([0-9a-f.:]+).*/\1/p')"
  section connections 20000 "$(lines "$brief" | while read -r name _ _ _ _ pid _; do
    cat "$top/proc/$pid/net/tcp" "$top/proc/$pid/net/tcp6" |
      sed -En "s/^ *[0-9]+: [0-9A-F:]+ ([0-9A-F]+:(0599|05F1|0CEA|1538|18EB|6989)) .*/$name \1/p" | sort -u | head -n 10
  done)"
}
#: "GROUP NAME" of each process outside Docker's containers. It starts no program, which would then be in the list.
list_programs() {
  for proc in "$top"/proc/[0-9]*; do
    #: Kernel threads have no memory.
    read -r size _ <"$proc/statm" && [ "$size" != 0 ] && read -r name <"$proc/comm" || continue
    group=
    while read -r line; do group=$line; done <"$proc/cgroup"
    case $group in *:/system.slice/docker-*.scope* | *:/docker/*) ;; *) printf '/%s %s\n' "${group##*/}" "$name" ;; esac
  done
}
report_services() {
  programs=$(list_programs)
  section processes 40000 "$(lines "$programs" | sort -u)"
  [ ! -r "$top/proc/net/tcp" ] || section ports 60000 "$(listening_sockets)"
  if [ -d "$top/run/systemd/system" ]; then
    ask systemctl list-units --type=service --state=running --plain --no-legend --full && section services 20000 "$(unit_names)"
  elif has rc-status; then
    ask rc-status --nocolor --servicelist || mentions crashed &&
      section services 20000 "$(lines "$out" | sed -En 's/^ *([^ ]+) +\[ *started.*/\1/p')"
  fi
}
apps() {
  allow 100
  ending=$((deadline + 110))
  has docker || { fact failed no-docker; return; }
  docker_runs || { fact failed docker-stopped; return; }
  read_containers || return
  fact compose "$(dock compose version --short | head -n 1)"
  report_containers
  report_storage
  report_databases
  report_services
  section files 20000 "$(
    for project in $(lines "$rows" | sed -En 's/^\["label","com.docker.compose.project","([a-z0-9][a-z0-9_-]*)"]$/\1/p' | sort -u); do
      in_time && read_project && echo "$project $(state_of_files)"
    done
  )"
  deadline=$ending
  [ -z "$counts" ] || section registry 60000 "$(ask_registries)"
}

