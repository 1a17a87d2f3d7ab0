#: The entry point. Must come last.
is_hex() { case $1 in *[!0-9a-f]*) false ;; *) [ ${#1} -eq "$2" ] ;; esac; }
is_target() {
  case $1 in *[!A-Za-z0-9.:-]*) return 1 ;; esac
  lines "$1" | grep -Eqx '[A-Za-z0-9][A-Za-z0-9.-]{0,252}:[1-9][0-9]{0,4}' && [ "${1#*:}" -le 65535 ]
}
is_project() { case $1 in '' | [_-]* | *[!a-z0-9_-]*) false ;; *) [ ${#1} -le 100 ] ;; esac; }
is_service() { case $1 in '' | [.-]* | *[!A-Za-z0-9_.-]*) false ;; *) [ ${#1} -le 100 ] ;; esac; }
is_action() { case $1 in pull | up | revert | clean) is_hex "$id" 16 && choose_action "$1" ;; *) false ;; esac; }
verb=${1-}
id=${2-}
wanted=${3-}
run=$home/$id
job="install $id"
case $verb:$# in
  count:1 | health:1 | attachments:1 | apps:1 | apps-count:1) ;;
  access:3) tester=$2 target=$3 && lines "$tester$target" | grep -Eqx '[0-9]{1,10}/.+' ;;
  inspect:1) internet= ;;
  inspect:2) internet=$2 && is_target "$internet" ;;
  state:2) is_hex "$id" 16 ;;
  start:3 | install:3) is_hex "$id" 16 && is_hex "$wanted" 64 ;;
  app:2) project=$2 && is_project "$2" ;;
  app-restart:3) project=$2 && is_project "$2" && is_service "$3" ;;
  app-state:3) is_action "$3" ;;
  app-start:4 | app-run:4) project=$3 && is_project "$3" && is_action "$4" ;;
  *) false ;;
esac || {
  echo 'Usage: count | health | inspect [HOST:PORT] | attachments | access UID PATH | start ID DIGEST | state ID |'
  echo '  apps | apps-count | app PROJECT | app-restart PROJECT SERVICE | app-start ID PROJECT ACTION | app-state ID ACTION'
  exit 2
}
unwritable() { echo "The update could not be started, because $home cannot be written. Is the disk full?"; exit 1; }
counts=
allow 30
case $verb in
  install) install_now; exit 0 ;;
  app-run) run_action; exit 0 ;;
  start) start || unwritable; verb=state ;;
  app-start) start_action || unwritable; verb=app-state ;;
  app-restart) restart_service "$3"; verb=app ;;
  apps-count) counts=yes verb=apps ;;
esac
fact steward "$verb"
case $verb in app-state) action_state ;; *) "$verb" ;; esac
fact end
