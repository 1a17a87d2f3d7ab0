#: Environment, time limits and the format of a report. `frame.ts` reads that format.
set -u
# Errors of missing files and programs are expected. What matters is captured where it happens.
exec </dev/null 2>/dev/null
umask 022
PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin:/snap/bin
export PATH LC_ALL=C LANGUAGE=C HOME=/root
top=
home=$top/var/lib/steward-update
out=
deadline=
# The seconds that a share may take to answer, and the user and path of `access`.
patience=6
tester=
target=

has() { command -v "$1" >/dev/null; }
now() { date +%s; }
lines() { printf '%s\n' "$1"; }
mentions() { lines "$out" | grep -Eq "$1"; }

# A report has facts ("@name value") and sections. Each line of a section starts with "|", so it cannot pass as a fact.
fact() { echo "@$*"; }
# section NAME BYTES TEXT: a text that is too long is left out, because a part would be taken for the whole.
section() {
  [ ${#3} -le "$2" ] || return 0
  fact "$1"
  lines "$3" | sed 's/^/|/'
}

allow() { deadline=$(($(now) + $1)); }
in_time() { [ "$(now)" -lt "$deadline" ]; }
# Runs a command until the deadline at most.
timely() {
  left=$((deadline - $(now)))
  # A user waits for an inspection, so it leaves out what is late.
  [ "$left" -gt 0 ] || [ "$verb" != inspect ] || return 1
  [ "$left" -gt 0 ] || left=1
  if has timeout; then timeout "$left" "$@"; else "$@"; fi
}
# The same, and keeps its output in $out.
ask() {
  out=$(timely "$@" 2>&1)
  status=$?
  case $status in 124 | 143) out="$out
$1 did not finish in time" ;; esac
  return "$status"
}

is_locked() {
  mentions 'Could not get lock|Unable to (acquire|lock)|unable to lock|already locked|management is locked|Failed to (obtain|acquire).* lock'
}
# patiently UNTIL COMMAND...: repeats it while another process holds a lock.
patiently() {
  limit=$1
  shift
  until "$@"; do
    is_locked && [ "$(now)" -lt "$limit" ] || return 1
    sleep 3
  done
}

