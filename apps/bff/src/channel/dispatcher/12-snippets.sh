#: Reads, writes and removes cloud-init snippets.
# A snippet is read by cloud-init in a guest. As it could also be a hook script, which the node runs, it is never a program.
# A storage that is away leaves its folder empty and there: nothing may be written below it.
find_snippet() {
  state=$(clean timeout 30 pvesm status --storage "$1" --content snippets </dev/null 2>/dev/null | awk -v id="$1" '$1 == id { print $3 }')
  [ "$state" = active ] || fail "$1 holds no snippets or is not available"
  file=$(clean timeout 20 pvesm path "$1:snippets/$2" </dev/null 2>/dev/null)
  case $file in /*"/$2") ;; *) fail 'PVE tells no path for it' ;; esac
  file=$root$file
  [ ! -L "$file" ] || fail 'it is a link'
}
read_snippet() {
  find_snippet "$1" "$2"
  [ -f "$file" ] || fail 'there is no such snippet'
  run 20 cat "$file"
}
write_snippet() {
  read_input "$4" '([^[:cntrl:]]|[[:blank:]])*'
  case $text in '#!'*) fail 'the new text is a program' ;; esac
  find_snippet "$1" "$2"
  must_be_unchanged "$file" "$3"
  note notice "runs: $asked"
  put_in_place "$file"
  echo "written"
}
remove_snippet() {
  find_snippet "$1" "$2"
  must_be_unchanged "$file" "$3"
  note notice "runs: $asked"
  clean timeout 20 rm "$file" || fail 'it could not be removed'
  echo "removed"
}

