#: The verbs `app-start` and `app-state`, and the detached actions between them. $record is the directory of one update:
#:   project, setup  what `read_project` has found
#:   services        "SERVICE REPLICAS REFERENCE OLD NEW DIGEST", once `pull` has succeeded
#:   sum             a checksum of the configuration
#:   one-shots       "SERVICE 1"
#:   images          their rows, which outlast the images
#:   moved           "REFERENCE IMAGE" while a download may have moved that tag
#:   begun           `up` has touched something
choose_action() {
  action=$1 record=$home/apps/$id
  run=$record/$1 job="app-run $id [^ ]* $1"
}
start_action() {
  case $action:$(state | head -n 1) in
    *running | *none) ;;
    revert:* | *failed | *changed | *cut-off) rm -rf "$run" ;;
  esac
  detach "$id-$action-$$" app-run "$id" "$project" "$action"
}
image_of() { dock image inspect -f '{{.Id}}' "$1"; }
action_state() {
  state
  [ -e "$record/services" ] || return 0
  section services 60000 "$(cat "$record/services")"
  section images 60000 "$(cat "$record/images")"
  ! docker_runs || section tags 30000 "$(
    while read -r _ _ reference old new _; do [ "$old" = "$new" ] || echo "$reference $(image_of "$reference")"; done <"$record/services"
  )"
}

#: An image without a tag would be pruned. Under a tag of the same repository, it also keeps its digest.
hold() { dock tag "$2" "$(repository_of "$1"):steward-$id-$(lines "${2#*:}" | cut -c 1-12)" 2>&1; }
held_by() { tags=$(dock images --format '{{.Repository}}:{{.Tag}}') && { lines "$tags" | grep -E ":steward-$1-[0-9a-f]{12}\$" || :; }; }
#: Docker removes an image with its last tag, and refuses that while a container uses it.
release() { held=$(held_by "$1") && for tag in $held; do dock rmi "$tag" 2>&1 || in_time || return; done; }
#: set_tags old|new: for the lines of `services` on standard input.
set_tags() {
  while read -r _ _ reference old new digest; do
    [ "$1" = old ] && image=$old || image=$new
    case $1:$digest in new:?*) ;; *) [ "$old" != "$new" ] || continue ;; esac
    dock tag "$image" "$reference" 2>&1 || return
  done
}
set_back() {
  [ -e "$record/moved" ] || return 0
  allow 60
  read -r moved before <"$record/moved"
  [ -z "$before" ] || dock tag "$before" "$moved" 2>&1 && rm "$record/moved"
}
forget_old_updates() {
  for old in "$home"/apps/????????????????; do
    [ ! -e "$old/clean/result" ] || release "${old##*/}"
    ! is_old "$old" || { held=$(held_by "${old##*/}") && [ -z "$held" ] && rm -rf "$old"; }
  done >/dev/null
}
refuse() { echo "$1"; result=changed; false; }
configuration_sum() { { compose --profile '*' config || echo "$$"; } | sha256sum; }
#: Once `pull` has checked them, the files need only be the same. That also works halfway through an update.
is_unedited() { [ "$(configuration_sum)" = "$(cat "$record/sum")" ] || { files=$(state_of_files) && [ "$files" = unchanged ]; }; }
check_files() { is_unedited || refuse "The Compose files are $files."; }

#: download REFERENCE IMAGE: appends "REFERENCE NEW DIGEST" to $pulled.
download() {
  before=$(image_of "$1") || before=$2
  platform=$(dock image inspect -f '--platform={{.Os}}/{{.Architecture}}' "$2")
  [ "${platform##*/}" != "$(dock version -f '{{.Server.Arch}}')" ] || platform=
  hold "$1" "$before" && echo "$1 $before" >"$record/moved" && sync -f "$record" || return
  allow 3600
  ask docker pull $platform "$1" && allow 60 && digest=$(digest_after digest) && new=$(image_of "$1") && hold "$1" "$new"
  status=$?
  lines "$out" | tail -n 4
  pulled="$pulled
$1 ${new-} ${digest-}"
  set_back && return "$status"
}
action_pull() {
  [ ! -e "$record/services" ] || return 0
  forget_old_updates
  allow 300
  read_project && [ -n "$(running)" ] || refuse 'No service of the project runs, or its labels cannot be used.' || return
  rm -f "$record/sum"
  sum=$(configuration_sum)
  check_files && lines "$sum" >"$record/sum" || return
  ran=$(running_services) pulled=
  lines "$setup" >"$record/setup" || return
  one_shots >"$record/one-shots"
  #: All old images are held first: one that loses its tag to a download may be gone at once.
  lines "$ran" | while read -r _ _ reference old; do
    case $reference in *@*) continue ;; esac
    is_built "$reference" "$old" || { hold "$reference" "$old" >&3 && echo "$reference,$old"; } || exit
  done 3>&1 >"$record/wanted" || return
  for pair in $(sort -t , -k 1,1 -u "$record/wanted"); do download "${pair%,*}" "${pair#*,}" || return; done
  lines "$ran" | while read -r service replicas reference old; do
    new=$(lines "$pulled" | while read -r one rest; do [ "$one" != "$reference" ] || echo "$rest"; done)
    echo "$service $replicas $reference $old ${new:-$old}"
  done >"$record/services.new" || return
  report_images $(column 4,5 <"$record/services.new") | sed -n 's/^|\(\["image"\)/\1/p' >"$record/images"
  find_store
  sync -f "$root" "$store"
  sync -f "$record"
  mv "$record/services.new" "$record/services"
}

read_record() {
  services=$(cat "$record/services") && setup=$(cat "$record/setup") || refuse 'No download is recorded for this update.'
}
#: stale old|new: the lines of `services` that lack containers with that image, or have others.
stale() {
  lines "$services" | while read -r line; do
    set -- "$1" $line
    [ "$1" = old ] && image=$5 || image=$6
    own=$(lines "$table" | grep "^$2 " | column 4)
    [ "$(lines "$own" | grep -cFx "$image")" -ge "$3" ] || lines "$line"
  done
}
expect_images() {
  allow 60
  read_table && due=$(stale "$1" | column 1) && [ -z "$due" ] || { echo "Without the $1 image:" ${due-}; false; }
}
action_up() {
  read_record || return
  #: After an attempt that was cut off, some services already have their new image.
  if [ -e "$record/begun" ]; then
    read_table && check_files || { result=failed; return 1; }
  else
    read_project && [ "$setup" = "$(cat "$record/setup")" ] && [ "$(running_services)" = "$(lines "$services" | column 1-4)" ] ||
      refuse 'The project no longer runs as it did before the download.' || return
    check_files || return
  fi
  #: Compose would also put an image to use that someone has built since the start.
  lines "$services" | while read -r _ _ reference _ new digest; do [ -n "$digest" ] || [ "$(image_of "$reference")" = "$new" ] || exit; done ||
    refuse 'An image of the project was built again since its start.' || return
  : >"$record/begun" && lines "$services" | set_tags new || return
  #: Compose would wait for ever for a dependency that never becomes healthy.
  allow 900
  all=$(cat "$record/services" "$record/one-shots")
  recreate "$all" && start_only "$all" || { in_time || echo 'Compose did not finish in time.'; return 1; }
  expect_images new
}
only_defined() { while read -r service rest; do ! lines "$defined" | grep -Fqx "$service" || echo "$service $rest"; done; }
#: If the files were edited, only a service with another image is recreated, and those that are tied to a container.
recreate_stale() {
  #: Services that ran different images under one tag need a round each.
  for _ in 1 2 3; do
    read_table && due=$(stale old | only_defined) && [ -n "$due" ] || return
    lines "$due" | set_tags old
    compose_up "$(
      lines "$services" | only_defined | while read -r service replicas reference old _; do
        [ "$(image_of "$reference")" = "$old" ] &&
          { lines "$due" | grep -q "^$service " || lines "$table" | grep -q "^$service .* tied\$"; } && echo "$service $replicas"
      done
    )" --no-start --no-deps
  done
}
action_revert() {
  #: A download that has not succeeded has left nothing else to undo.
  [ -e "$record/services" ] || [ ! -d "$record/pull" ] || return 0
  read_record && lines "$services" | set_tags old && read_table || return
  allow 900
  #: Compose's complaint about a file may quote a secret, so it is not run with one that it refuses.
  defined=$(compose --profile '*' config --services) || echo 'Compose cannot read the files of the project.'
  if [ -n "$(stale old)" ] && [ -n "$defined" ]; then
    [ -z "$(lines "$services" | column 3,4 | sort -u | column 1 | uniq -d)" ] && is_unedited && recreate "$services"
    recreate_stale
  fi
  lines "$services" | set_tags old && expect_images old || return
  allow 600
  [ "$(lines "$services" | only_defined)" = "$services" ] && start_only "$services" && return
  #: Twice, because a container that uses another's network can only start after it.
  allow 120
  ids=$(lines "$services" | while read -r service replicas _; do lines "$table" | grep -m "$replicas" "^$service " | column 7; done)
  dock start $ids >/dev/null || dock start $ids 2>&1 >/dev/null
}
action_clean() { release "$id"; }

run_action() {
  begin_job || return
  trap 'set_back; exit' HUP INT TERM
  for earlier in pull up revert; do
    [ "$earlier" != "$action" ] || break
    while (choose_action "$earlier"; state | grep -qx '@state running'); do sleep 3; done
  done
  #: After a rollback, Docker may still be starting. It ran before, so its socket may start it.
  allow 300
  [ "$action" != revert ] || until dock ps -q >/dev/null || ! in_time; do sleep 3; done
  [ -s "$record/project" ] || echo "$project" >"$record/project"
  if ! docker_runs; then echo 'Docker does not run.'
  elif [ "$(cat "$record/project")" != "$project" ]; then refuse 'This update belongs to another project.'
  elif is_steward; then echo 'Steward does not update its own project.'
  elif set_back && allow 300 && "action_$action"; then result=succeeded
  fi
  fact state "$result" >"$run/result.new"
  end_job
}

