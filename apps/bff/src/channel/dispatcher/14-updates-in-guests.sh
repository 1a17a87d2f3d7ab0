#: Runs the update script in a container. That script takes the place of the marked line.
# Updates inside containers. They run the script below as root in a container, so they are off until root creates this
# file. No command here can write it.
guest_updates_flag=$root/etc/ssh/steward_guest_updates
# The same for looking inside, which only reads.
guest_inspection_flag=$root/etc/ssh/steward_guest_inspection
# The same for the access test, which creates and removes one empty file.
guest_tests_flag=$root/etc/ssh/steward_guest_tests
# The same for listing, updating and restarting Docker Compose projects.
guest_applications_flag=$root/etc/ssh/steward_guest_applications
guest_script() {
  cat <<'STEWARD_GUEST'
#> guest script
STEWARD_GUEST
}
# in_guest SECONDS VMID VERB...: the container may be hostile. It chooses neither the exit status, nor how much is
# read, nor for how long.
in_guest() {
  case $3 in
    inspect) [ -f "$guest_inspection_flag" ] || refuse 'guest inspection is not enabled' ;;
    access) [ -f "$guest_tests_flag" ] || refuse 'access tests are not enabled' ;;
    attachments) [ -f "$guest_tests_flag" ] || [ -f "$guest_inspection_flag" ] || refuse 'guest inspection is not enabled' ;;
    app*) [ -f "$guest_applications_flag" ] || refuse 'applications are not enabled' ;;
    health) [ -f "$guest_updates_flag" ] || [ -f "$guest_applications_flag" ] || refuse 'guest updates are not enabled' ;;
    *) [ -f "$guest_updates_flag" ] || refuse 'guest updates are not enabled' ;;
  esac
  seconds=$1
  guest=$2
  shift 2
  note info "runs: $asked"
  status=$({ {
    guest_script 3>&- 4>&- | clean timeout -k 5 "$seconds" pct exec "$guest" -- /bin/sh -s -- "$@" 2>&1 3>&- 4>&-
    echo "$?" >&3
  } | clean timeout "$((seconds + 10))" head -c 524288 >&4; } 3>&1)
  note info "ended with $status: $asked"
  case $status in 0 | 124 | 137) exit "$status" ;; *) exit 1 ;; esac
}
inspect_guest() { if [ "$2" = none ]; then in_guest 45 "$1" inspect; else in_guest 45 "$1" inspect "$2"; fi; }
show_switch() { if [ -f "$1" ]; then echo yes; else echo no; fi; }

