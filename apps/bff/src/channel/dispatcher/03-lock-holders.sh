#: Lists the processes that hold the lock file of a guest.
# Who has taken the lock of a file. Who only waits for it has the file open as well, but no lock stands with that.
lock_holders() {
  note info "runs: $asked"
  clean timeout 20 find "$root/proc/" -mindepth 1 -maxdepth 3 -path '*/proc/[0-9]*/*' ! -path '*/fd' ! -path '*/fd/*' -prune \
    -o -lname "*/lock/${1#*/lock/}" -print 2>/dev/null |
    while IFS= read -r link; do
      process=${link%/fd/*}
      grep -qs '^lock:.*FLOCK' "$process/fdinfo/${link##*/}" || continue
      printf '%s %s\n' "${process##*/}" "$(head -c 100 "$process/comm" 2>/dev/null)"
    done | sort -nu
}

