#: The entry point. Must come last.
is_hex() { case $1 in *[!0-9a-f]*) false ;; *) [ ${#1} -eq "$2" ] ;; esac; }
verb=${1-}
id=${2-}
wanted=${3-}
run=$home/$id
case $verb:$# in
  count:1 | health:1) ;;
  state:2) is_hex "$id" 16 ;;
  start:3 | install:3) is_hex "$id" 16 && is_hex "$wanted" 64 ;;
  *) false ;;
esac || { echo 'Usage: count | health | start ID DIGEST | state ID'; exit 2; }
case $verb in
  install) install_now; exit 0 ;;
  start)
    deadline=$(($(now) + 30))
    start || { echo "The update could not be started, because $home cannot be written. Is the disk full?"; exit 1; }
    verb=state
    ;;
esac
fact steward "$verb"
"$verb"
fact end
