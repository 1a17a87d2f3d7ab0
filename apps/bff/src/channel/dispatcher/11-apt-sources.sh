#: Replaces a file of APT sources.
replace_sources() {
  line=$sources_line
  case $1 in *.list) line=$list_line ;; esac
  read_input "$3" "$line"
  must_be_unchanged "$root$1" "$2"
  note notice "runs: $asked"
  [ "$2" = none ] || clean cp -p "$root$1" "$root$1.bak" || fail 'no copy could be made'
  put_in_place "$root$1"
  echo "replaced"
}

