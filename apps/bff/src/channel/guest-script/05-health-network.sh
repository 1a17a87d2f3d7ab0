#: Parts of the verb `health`: addresses, default routes, and the status of web ports.
report_network() {
  ask ip -o addr show || return
  section addresses 60000 "$(lines "$out" | tr -s ' ')"
  ask ip route show && section routes 4000 "$(lines "$out" | grep '^default ')"
  ask ip -6 route show && section routes-six 4000 "$(lines "$out" | grep '^default ')"
  # These clients do not always mark an address as dynamic.
  ! grep -qxE 'udhcpc|dhclient' "$top"/proc/[0-9]*/comm || fact dhcp yes
}

# Other ports get no request: a database may ban its sender, and a printer would print it.
is_web_port() {
  case $1 in
    8009 | 8333 | 8883) false ;;
    80 | 81 | 443 | 1880 | 2283 | 300[01] | 500[01] | 5055 | 5678 | 6767 | 7878 | 8??? | 909[01] | 9443 | 9696 | 32400) ;;
    *) false ;;
  esac
}
# http_status HOST PORT: follows no redirect, and prints nothing without a response.
http_status() {
  case $2 in *443 | 5001 | 800[67]) scheme=https ;; *) scheme=http ;; esac
  case $1 in *:*) target="[$1]:$2" ;; *) target=$1:$2 ;; esac
  printf 'GET / HTTP/1.0\r\nHost: localhost\r\nUser-Agent: Steward\r\n\r\n' |
    if has curl; then curl -q -gksi -m 5 --noproxy '*' -A Steward -H 'Host: localhost' "$scheme://$target/"
    elif [ "$scheme" = https ]; then timeout 5 openssl s_client -quiet -connect "$target"
    elif has bash; then timeout 5 bash -c 'exec 3<>"/dev/tcp/$0/$1" && cat >&3 && exec cat <&3' "$1" "$2"
    # Some servers drop a request when its sender closes, as BusyBox's nc does at the end of its input.
    else { cat; sleep 4; } | timeout 5 nc "$1" "$2"
    fi | head -c 16 | sed -n '1s/^HTTP[^ ]* \([0-9][0-9][0-9]\).*/\1/p'
}
# The address at which a socket of /proc/net/tcp is reached from inside the guest.
host_of() {
  case $1 in
    00000000) echo 127.0.0.1 ;;
    00000000000000000000000000000000) echo 127.0.0.1 ::1 ;;
    00000000000000000000000001000000) echo ::1 ;;
    ???????? | 0000000000000000FFFF0000*)
      set -- "$((0x${1#0000000000000000FFFF0000}))"
      echo "$(($1 & 255)).$(($1 >> 8 & 255)).$(($1 >> 16 & 255)).$(($1 >> 24 & 255))"
      ;;
  esac
}
report_web() {
  has curl || { has timeout && { has bash || has nc; }; } || return
  web=$(
    probed=0
    for socket in $(lines "$sockets" | sort -t : -k 2,2 -u); do
      port=$((0x${socket#*:}))
      is_web_port "$port" && [ $((probed += 1)) -le 30 ] || continue
      for host in $(host_of "${socket%:*}"); do
        code=$(http_status "$host" "$port")
        [ -z "$code" ] || { echo "$port $code"; break; }
      done &
    done
    wait
  )
  section web 1000 "$web"
}

