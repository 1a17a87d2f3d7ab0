#: The packets that `inspect` sends. A probe prints one short line, or nothing if it cannot tell.
neighbour() { ip "-$family" neigh show | grep -F " dev $2 " | sed 's/^/ /' | grep -F " $1 "; }
# probe_gateway ADDRESS DEVICE: a gateway may ignore pings, so only the table of neighbours can say "no".
probe_gateway() {
  case $1 in fe80:*) family=6 to=$1%$2 ;; *:*) family=6 to=$1 ;; *) family=4 to=$1 ;; esac
  if has ping && timeout 2 ping -c 1 -W 1 -I "$2" "$1" >/dev/null; then echo "gateway $1 $2 yes"; return; fi
  # Any packet makes the kernel ask for the neighbour. Port 9 discards it.
  if has bash; then timeout 2 bash -c 'echo >"/dev/udp/$0/9"' "$to"
  elif ! has ping; then has nc || return; timeout 1 nc "$to" 9 >/dev/null
  fi
  unanswered=0
  while :; do
    case $(neighbour "$1" "$2") in
      *REACHABLE*) echo "gateway $1 $2 yes"; return ;;
      # Other traffic turns FAILED into INCOMPLETE again at once.
      *FAILED* | *INCOMPLETE*) unanswered=$((unanswered + 1)) ;;
      *PROBE*) unanswered=3 ;;
      *DELAY* | *STALE*) ;;
      *) return ;;
    esac
    [ "$unanswered" -lt 4 ] || { echo "gateway $1 $2 no"; return; }
    [ "$(now)" -le "$deadline" ] || return
    sleep 1
  done
}

# Asks for "localhost" and "version.bind", which a server answers by itself, also without the internet.
dns_by_bash='exec 3<>"/dev/udp/$0/53" || exit
header="SW\1\0\0\1\0\0\0\0\0\0"
for try in 1 2; do
  printf "$header\11localhost\0\0\1\0\1" >&3
  printf "$header\7version\4bind\0\0\20\0\3" >&3
  read -r -t 2 -n 1 <&3 && echo answered && exit
done
echo timed out'
probe_nameserver() {
  # A VPN keeps its routes in a table of its own, which `ip route show` leaves out.
  ip route get "$1" | sed -En "1s/.* dev ([[:alnum:]._-]+)( .*)?\$/route $1 \1/p"
  if has bash; then ask bash -c "$dns_by_bash" "$1"; else ask nslookup -type=a localhost. "$1"; fi
  if mentions "^answered|^Name:|an't find"; then echo "nameserver $1 yes"
  elif mentions 'timed out|is unreachable|No route to host|Connection refused'; then echo "nameserver $1 no"
  fi
}

# A busy guest can use up any time limit, so only a socket that is still in SYN_SENT counts as timed out.
connect_by_bash='{ sleep 3 >/dev/null 2>&1; grep -qs ":$(printf %04X "$1") 02 " /proc/net/tcp /proc/net/tcp6 && echo timed out && kill $$; } &
: <>"/dev/tcp/$0/$1"
status=$?
kill $!
exit $status'
# probe_internet HOST PORT: opens one connection, and sends nothing.
probe_internet() {
  to=$1
  # Resolved first, so that a silent DNS server is not taken for a silent host.
  case $1 in *[!0-9.]*)
    if has getent; then to=$(RES_OPTIONS='timeout:2 attempts:2' timeout 6 getent ahosts "$1" | sed -n '1s/ .*//p')
    elif has nslookup; then
      to=$(timeout 6 nslookup "$1" | sed -n '/^Name:/,$s/^Address[ 0-9]*: \([0-9a-f.:]*\).*/\1/p' | sort -t : -k 2 | head -n 1)
    else return
    fi
    [ -n "$to" ] || { echo 'internet name-not-found'; return; }
    ;;
  esac
  if has bash; then
    out=$(timeout 6 bash -c "$connect_by_bash" "$to" "$2" 2>&1)
    status=$?
  else
    out=$(timeout 4 nc -w 3 "$to" "$2" 2>&1 >/dev/null)
    status=$?
    # One variant of BusyBox's nc fails without a word.
    [ "$status:$out" != 1: ] || out=unreachable
  fi
  if [ "$status" -eq 0 ]; then echo 'internet connected'
  elif mentions 'timed out|unreachable|No route to host|Connection refused'; then echo 'internet unreachable'
  fi
}

resolved_has() { grep -Eq "^ *$1" "$top/etc/systemd/resolved.conf" "$top"/etc/systemd/resolved.conf.d/*.conf; }
nameservers_in() {
  sed -En 's/^nameserver[[:space:]]+([0-9.]{7,15}|[0-9a-fA-F]*:[0-9a-fA-F:.]+(%[[:alnum:]._-]+)?)([[:space:]].*)?$/\1/p' "$1" | head -n 6
}
# Fails if they are unknown: systemd-resolved does not list servers on other ports.
find_nameservers() {
  nameservers=$(nameservers_in "$top/etc/resolv.conf")
  [ "$nameservers" = 127.0.0.53 ] && [ -r "$top/run/systemd/resolve/resolv.conf" ] || return 0
  nameservers=$(nameservers_in "$top/run/systemd/resolve/resolv.conf")
  [ -n "$nameservers" ] || ! resolved_has 'DNS=.'
}

# All at once, because each may wait for seconds.
probe_all() {
  has timeout || return
  for route in $({ ip route show; ip -6 route show; } |
    sed -En 's/^default .*via (inet6 )?([0-9a-f.:]+) dev ([[:alnum:]._-]+)( .*)?$/\2,\3/p' | sort -u | head -n 6); do
    probe_gateway "${route%,*}" "${route#*,}" &
  done
  # A server that is asked over TLS or TCP need not answer UDP.
  if ! resolved_has 'DNSOverTLS=(yes|true|on|1|opp)' && ! grep -q '^options.*use-vc' "$top/etc/resolv.conf"; then
    for server in $nameservers; do probe_nameserver "$server" & done
  fi
  [ -z "$internet" ] || probe_internet "${internet%:*}" "${internet#*:}"
  wait
}

