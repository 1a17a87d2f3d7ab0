#: Environment, logging, and how a command is run or refused.
#!/bin/sh
# Steward's forced command on this node. sshd starts it for Steward's key, whatever that key asks for. It runs the
# commands at the end of this file, each with checked arguments, and refuses everything else with exit status 126.
# Every call stands in the syslog under "steward". Leave it as it is: Steward compares it with its own copy.
set -fu
umask 077
IFS=' '
PATH=/usr/sbin:/usr/bin:/sbin:/bin
LC_ALL=C
root=
export PATH LC_ALL
asked=${SSH_ORIGINAL_COMMAND-}
longest=65536
exec 4>&1

note() { logger -t steward -p "auth.$1" -- "$2" </dev/null >/dev/null 2>&1 || :; }
# What is refused may hold anything; the log gets its plain characters.
refuse() {
  note warning "refused ($1): $(printf '%.200s' "$asked" | tr -c 'A-Za-z0-9 ./:@=_-' '?')"
  echo "steward-dispatch refuses: $1" >&2
  exit 126
}
fail() {
  note warning "failed ($1): $asked"
  echo "steward-dispatch: $1" >&2
  exit 1
}

# run SECONDS COMMAND...: with a clean environment, no input, a time limit and a limit of output.
run() {
  seconds=$1
  shift
  note info "runs: $asked"
  status=$({ { clean timeout -k 5 "$seconds" "$@" </dev/null 2>&1 3>&- 4>&-; echo "$?" >&3; } | head -c "$longest" >&4; } 3>&1)
  note info "ended with $status: $asked"
  exit "$status"
}
clean() { env -i PATH="$PATH" LC_ALL=C HOME=/root "$@"; }
digest() { clean timeout 20 sha256sum "$1" | cut -c 1-64; }

