#: The verb `access`, which adds a real attempt to the report of `attachments`.
# Opens a device, or lists a directory and creates and removes one empty file. With `set -C` the file must be new, so no
# link is followed.
access_script='attempt() {
  step=$1
  shift
  if words=$("$@" 2>&1 >/dev/null); then echo "$step ok"; else printf "%s\n" "$step failed ${words##*: }"; false; fi
}
open_both() { : <>"$0"; }
open_input() { : <"$0"; }
create() { set -C; : >"$1"; }
if [ -L "$0" ]; then echo "read failed is a link"
elif [ -c "$0" ]; then if attempt write open_both; then echo "read ok"; else attempt read open_input; fi
elif [ ! -d "$0" ] && [ -e "$0" ]; then echo "read failed is no directory"
elif ! cd "$0" 2>/dev/null; then attempt read ls "$0/."
elif [ "$(pwd -P)" != "$0" ]; then echo "read failed is a link"
else
  attempt read ls
  attempt write create "$1" && attempt remove rm -- "$1"
fi
echo done ok'
access() {
  attachments
  name=steward-test-$(od -An -N8 -tx1 /dev/urandom | tr -d ' ').tmp
  fact test-file "$name"
  # Opening a watchdog arms it. A directory without a mount is the guest's own disk.
  case $target in *watchdog*) return ;; esac
  [ -c "$target" ] || lines "$files" | sed 's|^[^/]*||' | grep -Fqx -- "$target" || return 0
  patience=20
  section test 2000 "$(as_user "$tester" "$access_script" "$target" "$name")"
}

