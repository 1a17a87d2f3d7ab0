#: The verbs `start` and `state`, and the detached installation between them.
age() { echo $(($(now) - $(stat -c %Y "$1" || now))); }

# detach UNIT ARGUMENTS...: runs this script in the background, with $run as its directory.
detach() {
  mkdir -p "${run%/*}" || return
  # Only one caller can create the directory, so nothing is started twice.
  mkdir -m 700 "$run" || { [ -d "$run" ]; return; }
  script_text >"$run/script" || { rm -rf "$run"; return 1; }
  unit=steward-update-$1
  shift
  set -- /bin/sh "$run/script" "$@"
  # As a child of the guest agent, it would be killed when the agent's package is updated.
  if [ -d "$top/run/systemd/system" ] && ask systemd-run --unit="$unit" -p KillMode=process "$@"; then :
  elif has setsid; then setsid "$@" >/dev/null &
  else nohup "$@" >/dev/null &
  fi
}
is_old() { [ "$(age "$1")" -ge 2592000 ]; }
start() {
  [ -d "$run" ] || for old in "$home"/????????????????; do ! is_old "$old" || rm -rf "$old"; done
  detach "$id" install "$id" "$wanted"
}
begin_job() {
  mkdir "$run/claimed" || return
  echo $$ >"$run/pid"
  exec >>"$run/log"
  cd /
  result=failed
}
end_job() {
  tail -c 1000000 "$run/log" >"$run/log.new" && mv "$run/log.new" "$run/log"
  # A snapshot or a hard stop may follow at once. "sync" alone would also wait for every other disk of a node.
  sync -f "$run"
  mv "$run/result.new" "$run/result"
}

# The changes of an earlier installation with this digest that has begun, and has not succeeded.
unfinished_plan() {
  for saved in "$home"/????????????????/plan; do
    plan=$(cat "$saved") && [ "$(digest)" = "$wanted" ] && lines "$plan" && return
  done
}
# Without the installed version, which apt also shows for a new package once that is half unpacked.
targets() { lines "$1" | sed 's/^\(Inst [^ ]*\) \[[^]]*\]/\1/; /^$/d'; }
is_counted() {
  [ -n "$unfinished" ] || { [ "$(digest)" = "$wanted" ]; return; }
  targets "$unfinished" >"$run/counted" && ! targets "$plan" | grep -qvxFf "$run/counted"
}
make_ready() {
  case ${unfinished:+$manager} in
    apt)
      # This fails if a dependency has not been unpacked yet, which -f then installs.
      dpkg --force-confdef --force-confold --configure -a 2>&1
      apt_upgrade="-f $apt_upgrade"
      allow 300
      ;;
    # rpm may have been stopped with both versions of a package installed.
    dnf) ask dnf -C check --duplicates ;;
    *) "${manager}_ready" ;;
  esac
}
save_plan() { lines "$plan" >"$run/plan" && sync -f "$run"; }

# Sets $result. Fails if it met another process's lock, and may be repeated then.
try_install() {
  allow 300
  logged=$(wc -c <"$run/log")
  if ! make_ready || ! "${manager}_plan"; then
    is_locked && return 1
    lines "$out"
    result=failed
  elif ! is_counted; then
    echo 'The waiting updates are no longer the ones that were counted.'
    result=${tried:-changed}
  elif save_plan; "${manager}_install" 2>&1; then
    result=succeeded
    rm -f "$home"/????????????????/plan
  else
    # From here on, something may have been installed.
    tried=failed
    result=failed
    out=$(tail -c "+$((logged + 1))" "$run/log" | tail -n 8)
    ! is_locked
  fi
}
install_now() {
  begin_job || return
  unfinished=$(unfinished_plan)
  tried=
  wait_until=$(($(now) + 600))
  if find_manager && ! try_install; then
    echo 'Waiting for another process that holds the lock of the package manager.'
    lines "$out"
    patiently "$wait_until" try_install || result=locked
  fi
  allow 120
  {
    fact state "$result"
    fact manager "$manager"
    ! "${manager}_plan" || section plan 350000 "$plan"
    report_reboot
  } >"$run/result.new"
  end_job
}

is_running() {
  if [ -s "$run/pid" ]; then tr '\0' ' ' <"/proc/$(cat "$run/pid")/cmdline" | grep -q "$job"
  else [ "$(age "$run")" -lt 120 ]; fi
}
state() {
  # The process is looked for first, because it may end between the two checks.
  if [ ! -d "$run" ]; then fact state none
  elif is_running && [ ! -e "$run/result" ]; then fact state running
  elif [ -e "$run/result" ]; then head -c 400000 "$run/result"
  else fact state cut-off
  fi
  section log 17000 "$(tail -c 16000 "$run/log")"
}

