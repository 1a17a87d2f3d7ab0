#: Appends to /etc/network/interfaces, and rolls back network changes that are not confirmed in time.
append_interfaces() {
  file=$root/etc/network/interfaces
  read_input "$2" "$interfaces_line"
  [ ! -e "$file.new" ] || fail "$file.new holds changes that wait for the next reload"
  must_be_unchanged "$file" "$1"
  note notice "runs: $asked"
  clean cp -p "$file" "$file.bak" || fail 'no copy could be made'
  clean cp -p "$file" "$file.steward" || fail 'no copy could be made'
  printf '%s' "$text" >>"$file.steward" || fail 'it could not be written'
  clean mv "$file.steward" "$file" || fail 'it could not be put in place'
  echo "appended; the former one is $file.bak"
}

# A change of the network that nobody confirms takes itself back. The timer is a unit on disk: who no longer reaches the
# node may switch it off and on, and then the seconds begin again. Only the folder "waiting" counts, and it is moved as a
# whole: whoever comes first, the timer or the confirmation, leaves nothing to the other.
held=$root/var/lib/steward-network
timer=steward-network
timer_file=$root/etc/systemd/system/$timer
# KillMode: ifreload starts the DHCP client as its child, which has to outlive the unit and renew the lease.
start_timer() {
  clean mkdir -p "${timer_file%/*}" &&
    printf '%s\n' '[Unit]' 'Description=Takes an unconfirmed change of the network back' '[Timer]' "OnActiveSec=$1" \
      'AccuracySec=1s' '[Install]' 'WantedBy=timers.target' >"$timer_file.timer" &&
    printf '%s\n' '[Unit]' 'Description=Takes an unconfirmed change of the network back' 'After=networking.service' \
      '[Service]' 'Type=oneshot' 'KillMode=process' "ExecStart=$0 return-network" 'Restart=on-failure' \
      'RestartSec=20' >"$timer_file.service" &&
    clean timeout 20 systemctl daemon-reload </dev/null >/dev/null 2>&1 &&
    clean timeout 20 systemctl enable "$timer.timer" </dev/null >/dev/null 2>&1 &&
    clean timeout 20 systemctl restart "$timer.timer" </dev/null >/dev/null 2>&1
}
stop_timer() {
  clean timeout 20 systemctl disable --now "$timer.timer" </dev/null >/dev/null 2>&1
  clean rm -f "$timer_file.timer" "$timer_file.service"
  clean timeout 20 systemctl daemon-reload </dev/null >/dev/null 2>&1
}
no_copy() { clean rm -rf "$held/new"; fail 'no copy could be made'; }
hold_interfaces() {
  file=$root/etc/network/interfaces
  must_be_unchanged "$file" "$1"
  [ ! -e "$held/waiting" ] && [ ! -e "$held/returning" ] || fail 'another change of the network is not confirmed yet'
  note notice "runs: $asked"
  clean rm -rf "$held" && clean mkdir -p "$held/new" && clean cp -p "$file" "$held/new/interfaces" || no_copy
  if [ -d "$file.d" ] && grep -Eq '^[[:blank:]]*source' "$file"; then
    clean cp -rp "$file.d" "$held/new/interfaces.d" || no_copy
  fi
  echo "$1 $(date +%s) $2" >"$held/new/about" && clean timeout 20 sync -f "$held" || no_copy
  start_timer "$2" && clean mv -T "$held/new" "$held/waiting" || {
    stop_timer
    clean rm -rf "$held"
    fail 'the timer could not be started'
  }
}
must_wait() {
  [ "$(sed 's/ .*//' "$held/waiting/about" 2>/dev/null)" = "$1" ] || fail 'this change of the network does not wait for a confirmation'
}
keep_interfaces() {
  ! grep -qsx "kept $1" "$held/last" || exit 0
  must_wait "$1"
  note notice "runs: $asked"
  clean mv -T "$held/waiting" "$held/former" || fail 'it is too late: the former settings return'
  echo "kept $1" >"$held/last"
  clean rm -rf "$held/former"
  stop_timer
  exit 0
}
return_interfaces() {
  ! grep -qs "^returned $1 " "$held/last" || exit 0
  # Systemd does not start twice what is under way.
  [ -d "$held/returning" ] || must_wait "$1"
  run 60 systemctl start "$timer.service"
}
# put_back COPY PLACE: a file is replaced as a whole; a folder has to go first.
put_back() {
  clean rm -rf "$2.steward" && clean cp -rp "$1" "$2.steward" || return
  [ ! -d "$2" ] || clean rm -rf "$2" || return
  clean mv -T "$2.steward" "$2"
}
# The reload of the new settings may still hang. ifupdown2 then does nothing, and says so.
reload_network() {
  tries=0
  while [ "$tries" -lt 36 ]; do
    tries=$((tries + 1))
    said=$(clean timeout -k 5 120 ifreload -a 2>&1)
    status=$?
    case $said in *'nother instance'*) status=1 ;; *) return ;; esac
    clean sleep 5
  done
}
# Runs in the unit, also after a reboot in the middle of it: until all is done, the copy stays.
return_network() {
  exec </dev/null
  [ ! -d "$held/waiting" ] || clean mv -T "$held/waiting" "$held/returning"
  if [ -d "$held/returning" ]; then
    note notice 'the former settings of the network return: nobody has confirmed the new ones'
    file=$root/etc/network/interfaces
    [ ! -f "$file" ] || clean cp -p "$file" "$file.unconfirmed"
    put_back "$held/returning/interfaces" "$file" || fail 'the former settings could not be put back'
    [ ! -d "$held/returning/interfaces.d" ] || put_back "$held/returning/interfaces.d" "$file.d" ||
      fail 'the former settings could not be put back'
    reload_network
    note notice "the former settings of the network are back: ifreload ended with $status"
    echo "returned $(sed 's/ .*//' "$held/returning/about") $status" >"$held/last"
    clean rm -rf "$held/returning"
  fi
  stop_timer
  exit 0
}
show_held() {
  note info "runs: $asked"
  if [ -d "$held/waiting" ]; then
    read -r former since wait <"$held/waiting/about"
    left=$((since + wait - $(date +%s)))
    [ "$left" -ge 0 ] || left=0
    [ "$left" -le "$wait" ] || left=$wait
    echo "state waiting $former $left"
  elif [ -d "$held/returning" ]; then echo "state returning $(sed 's/ .*//' "$held/returning/about")"
  elif [ -s "$held/last" ]; then echo "state $(head -n 1 "$held/last")"
  else echo 'state none'; fi
  echo "file $(digest "$root/etc/network/interfaces")"
}

