#: Runs Compose as a project was started, and tells whether its files have changed since.
#: Sets $table to "SERVICE STATUS REFERENCE IMAGE HASH CREATED ID TIED" of each container, the newest first. TIED says
#: whether it uses the network or the volumes of another. Fails if a label is not as Compose writes it.
read_table() {
  table=$(inspect_all '{{json (index .Config.Labels "com.docker.compose.service")}} {{.State.Status}} {{.Config.Image}} {{.Image}} {{json (index .Config.Labels "com.docker.compose.config-hash")}} {{.Created}} {{.Id}} {{if or .HostConfig.VolumesFrom (eq (printf "%.10s" .HostConfig.NetworkMode) "container:")}}tied{{else}}free{{end}}' \
    -f "label=$label.project=$project" -f "label=$label.oneoff=False" -f "label=$label.config-hash") || return
  ! lines "$table" | grep -Eqvx '|"[A-Za-z0-9_][A-Za-z0-9_.-]*" [a-z]+ [A-Za-z0-9][A-Za-z0-9_.:/@-]* [a-z0-9:]+ "[0-9a-f]+"( [^ ]+){3}' &&
    table=$(lines "$table" | tr -d '"')
}
running() { lines "$table" | grep -E '^[^ ]+ (running|restarting) '; }
column() { cut -d ' ' -f "$1"; }
#: "SERVICE REPLICAS REFERENCE IMAGE" of each service that runs.
running_services() {
  for service in $(running | column 1 | sort -u); do
    echo "$service $(running | column 1 | grep -cFx "$service") $(running | column 1,3,4 | grep -m 1 "^$service " | column 2,3)"
  done
}
#: Sets $setup to the project's directory, and then Compose's options for its files, one on each line.
read_project() {
  read_table && [ -n "$table" ] || return
  #: An image can bring labels of its own, and with them choose files that root would then run.
  ! dock image inspect -f '{{json .Config.Labels}}' $(lines "$table" | column 4 | sort -u) |
    grep -Eq "\"$label\.project\.(config_files|environment_file)\":" || return
  setup=$(dock container inspect -f '{{$l := .Config.Labels}}{{index $l "com.docker.compose.project.working_dir" | printf "%q"}}{{range split (index $l "com.docker.compose.project.config_files") ","}}
--file={{printf "%q" .}}{{end}}{{with index $l "com.docker.compose.project.environment_file"}}{{range split . ","}}
--env-file={{printf "%q" .}}{{end}}{{end}}' "$({ running; lines "$table"; } | head -n 1 | column 7)") || return
  case $setup in *\\*) return 1 ;; esac
  setup=$(lines "$setup" | tr -d '"')
}
enter_project() {
  set -f
  IFS='
'
  case $setup in /*) cd "${setup%%"$IFS"*}" ;; *) false ;; esac
}
#: The script's own language would override a variable of the same name in the project's .env.
in_project() (
  enter_project || exit
  unset LC_ALL LANGUAGE
  export PWD
  dock compose --ansi never -p "$project" --project-directory "$PWD" "$@"
)
compose() (
  enter_project && in_project ${setup#*"$IFS"} "$@"
)
#: compose_up SERVICES OPTIONS...: SERVICES has a line "SERVICE REPLICAS" for each.
compose_up() {
  chosen=$(lines "$1" | sed -En 's/^([^ ]+) ([0-9]+).*/--scale=\1=\2 \1/p')
  shift
  [ -z "$chosen" ] || compose --profile '*' up -d --no-build --pull never "$@" $chosen 2>&1
}
#: Starts nothing. With --no-deps, Compose drops the other services from `depends_on`, which changes the hash and the
#: labels. So it is only the way out for a stopped dependency whose image is gone.
recreate() { compose_up "$1" --no-start || compose_up "$1" --no-start --no-deps; }
start_only() { compose_up "$1" --no-recreate --no-deps; }
#: Prints when each file was last written. Fails if one is missing.
file_times() (
  enter_project || exit
  for option in ${setup#*"$IFS"}; do [ -f "${option#*=}" ] && date -u -r "${option#*=}" +%Y-%m-%dT%H:%M:%S || exit; done
)
#: "SERVICE 1" of each job with the image of a running service, such as a migration.
one_shots() { { awaited_jobs; finished_jobs; } | sort -u; }
#: Those that every `up` runs. A service that was stopped by hand has the restart policy of the running ones.
finished_jobs() {
  ends=$(inspect_all '{{index .Config.Labels "com.docker.compose.service"}} {{.State.Status}}:{{.State.ExitCode}}:{{.HostConfig.RestartPolicy.Name}} {{.Config.Image}}' \
    -f "label=$label.project=$project" -f "label=$label.oneoff=False")
  plain=$(compose config --services)
  lines "$ends" | grep -E '^[^ ]+ exited:0:(no|on-failure)? ' | while read -r service _ image; do
    is_service "$service" && lines "$plain" | grep -Fqx "$service" && ! running | column 1 | grep -Fqx "$service" &&
      lines "$ends" | grep -E '^[^ ]+ (running|restarting):[0-9]+:(always|unless-stopped) ' | column 3 | grep -Fqx -- "$image" &&
      echo "$service 1"
  done
}
#: Those that must complete before the running ones start. The configuration holds secrets, so it only passes through a pipe.
awaited_jobs() {
  found=$(compose --profile '*' config $(running | column 1) | sed -En '/^  [^ ]+:$/h; /^    image: /{G;s/^    image: (.*)\n  (.*):$/\2 \1/p;}; /^      [^ ]+:$/{N;s/^ *(.*):\n *condition: service_completed_successfully$/\1/p;}')
  lines "$found" | while read -r service image; do
    is_service "$service" && lines "$found" | grep -Fqx "$service" && running | column 3 | grep -Fqx -- "$image" &&
      ! running | column 1 | grep -Fqx "$service" && echo "$service 1"
  done
}
#: The lines of the table on standard input whose hash is not among $hashes.
differing() { while read -r line; do lines "$hashes" | grep -Fqx "$(lines "$line" | column 1,5)" || lines "$line"; done; }
#: The hash in a label also covers the content of `env_file`, and the container whose network a service uses.
resolved_hashes() {
  parents=$(running | while read -r service _ _ _ _ _ container _; do lines "s/^\(    network_mode: \)service:$service\$/\1container:$container/"; done)
  compose --profile '*' config | sed "$parents" | in_project -f - --profile '*' config --hash '*'
}
state_of_files() {
  written=$(file_times) || { echo missing; return; }
  hashes=$(compose --profile '*' config --hash '*') || { echo unreadable; return; }
  suspects=$(lines "$table" | grep . | differing)
  [ -z "$suspects" ] || suspects=$(hashes=$(resolved_hashes); lines "$suspects" | differing)
  #: A service without a container may never have been wanted. It is new if a file is newer than every container.
  if { lines "$written" | sed 's/$/ file/'; lines "$table" | column 6; } | sort | tail -n 1 | grep -q file &&
    compose config --services | grep -Fqvx -- "$(lines "$table" | column 1)"; then echo edited; return; fi
  #: Only a dry run knows the hash with `volumes_from` or after `up --no-deps`, and the names of volumes and networks.
  #: It also recreates a container whose tag has moved, so it only counts for those with another hash.
  verdict=unreadable
  for option in '' --no-deps; do
    if out=$(compose_up "$(running_services)" --dry-run --no-start $option); then
      verdict=unchanged
      suspects=$(lines "$suspects" | while read -r line; do
        [ -n "$line" ] && name=$(dock container inspect -f '{{.Name}}' "$(lines "$line" | column 7)") &&
          mentions "Container ${name#/} +Recreate" && lines "$line"
      done)
      ! mentions '(Volume|Network) .* Creat' && ! lines "$suspects" | grep -Eqv '^$|^[^ ]+ (running|restarting) ' || { verdict=edited; break; }
      [ -n "$suspects" ] || break
    elif mentions 'unknown flag: --dry-run'; then verdict=unchanged
    fi
  done
  [ -z "$(table=$suspects; running)" ] || verdict=edited
  in_time && echo "$verdict" || echo unreadable
}

