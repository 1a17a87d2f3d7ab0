#: Detects concurrent changes to a file, and replaces a file atomically.
must_be_unchanged() {
  present=none
  [ ! -e "$1" ] && [ ! -L "$1" ] || present=$(digest "$1")
  [ "$present" = "$2" ] || fail "$1 has been changed meanwhile"
}
# put_in_place FILE: the new text as a whole or not at all, for everybody to read and for nobody to run.
put_in_place() {
  new=$(clean timeout 20 mktemp "$1.XXXXXX") || fail 'it could not be written'
  printf '%s' "$text" >"$new" && clean chmod 644 "$new" && [ "$(wc -c <"$new")" -eq ${#text} ] || drop 'it could not be written'
  [ ! -x "$new" ] || drop 'every file there can be run as a program'
  clean timeout 20 mv -T "$new" "$1" || drop 'it could not be put in place'
}
drop() { clean rm -f "$new"; fail "$1"; }
