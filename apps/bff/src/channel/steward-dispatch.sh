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

# The arguments. Each check ends the script unless the whole word is of its kind.
words() { [ "$count" -eq "$1" ] || refuse 'this command takes another number of words'; }
digits() { case $1 in '' | 0* | *[!0-9]*) refuse 'a number is wanted' ;; esac; }
vmid() {
  digits "$1"
  case $1 in ? | ?? | ??????????*) refuse 'a VMID is wanted' ;; esac
}
bytes() { digits "$1"; [ ${#1} -le 5 ] && [ "$1" -le "$longest" ] || refuse 'too long'; }
timeout_seconds() { digits "$1"; [ ${#1} -le 3 ] && [ "$1" -ge 30 ] && [ "$1" -le 600 ] || refuse '30 to 600 seconds are wanted'; }
votes() { digits "$1"; [ ${#1} -le 2 ] || refuse 'a number of votes is wanted'; }
node() {
  case $1 in '' | -* | *- | *[!A-Za-z0-9-]*) refuse 'the name of a node is wanted' ;; esac
  [ ${#1} -le 63 ] || refuse 'the name of a node is wanted'
}
address() { case $1 in '' | [.-]* | *[!A-Za-z0-9.:-]*) refuse 'an address is wanted' ;; esac; }
target_or_none() {
  case $1 in
    none) return ;;
    [!A-Za-z0-9]* | *[!A-Za-z0-9.:-]* | *:*:* | *:??????*) refuse 'a host and a port are wanted' ;;
    *:*) digits "${1#*:}" ;;
    *) refuse 'a host and a port are wanted' ;;
  esac
  [ ${#1} -le 259 ] && [ "${1#*:}" -le 65535 ] || refuse 'a host and a port are wanted'
}
user_id() { [ "$1" = 0 ] || { digits "$1"; [ ${#1} -le 9 ] || refuse 'a user ID is wanted'; }; }
attachment_key() {
  case $1 in mp* | dev* | entry*) id=${1#mp} && id=${id#dev} && id=${id#entry} ;; *) refuse 'a key such as mp0 is wanted' ;; esac
  case $1 in "mp$id" | "dev$id" | "entry$id") ;; *) refuse 'a key such as mp0 is wanted' ;; esac
  case $id in [0-9] | [1-9][0-9] | [1-9][0-9][0-9]) ;; *) refuse 'a key such as mp0 is wanted' ;; esac
}
kind() { case $1 in qemu | lxc) ;; *) refuse 'qemu or lxc is wanted' ;; esac; }
storage() {
  case $1 in [!A-Za-z]* | *[!A-Za-z0-9._-]*) refuse 'the name of a storage is wanted' ;; esac
  [ ${#1} -le 100 ] || refuse 'the name of a storage is wanted'
}
dataset() {
  case $1 in [!A-Za-z]* | *[!A-Za-z0-9._:/-]*) refuse 'the dataset of a guest is wanted' ;; esac
  case ${1##*/} in vm-?* | subvol-?*) ;; *) refuse 'the dataset of a guest is wanted' ;; esac
}
pool() {
  case $1 in */*/* | *[!A-Za-z0-9._/-]*) refuse 'the name of a thin pool is wanted' ;; esac
  case $1 in [A-Za-z0-9_]*/[A-Za-z0-9_]*) ;; *) refuse 'the name of a thin pool is wanted' ;; esac
}
zfs_pool() {
  case $1 in '' | [!A-Za-z]* | *[!A-Za-z0-9._:-]*) refuse 'the name of a ZFS pool is wanted' ;; esac
  [ ${#1} -le 100 ] || refuse 'the name of a ZFS pool is wanted'
}
zfs_name() {
  case $1 in '' | [!A-Za-z]* | */..* | *[!A-Za-z0-9._:/-]*) refuse 'the name of a ZFS dataset is wanted' ;; esac
  [ ${#1} -le 255 ] || refuse 'the name of a ZFS dataset is wanted'
}
mebibytes() { digits "$1"; [ ${#1} -le 10 ] || refuse 'a size is wanted'; }
snippet() {
  case $1 in steward-.yaml | *[!A-Za-z0-9._-]*) refuse 'this name is not allowed' ;; esac
  case $1 in steward-*.yaml) ;; *) refuse 'this name is not allowed' ;; esac
  [ ${#1} -le 100 ] || refuse 'this name is not allowed'
}
apt_file() {
  case $1 in
    /etc/apt/sources.list) ;;
    /etc/apt/sources.list.d/[!A-Za-z0-9]* | /etc/apt/sources.list.d/*[!A-Za-z0-9._-]*) refuse 'this file is not on the list' ;;
    /etc/apt/sources.list.d/*.list | /etc/apt/sources.list.d/*.sources) ;;
    *) refuse 'this file is not on the list' ;;
  esac
}
sha256() {
  case $1 in *[!0-9a-f]*) refuse 'a SHA-256 is wanted' ;; esac
  [ ${#1} -eq 64 ] || refuse 'a SHA-256 is wanted'
}
update_id() {
  case $1 in *[!0-9a-f]*) refuse 'the ID of an update is wanted' ;; esac
  [ ${#1} -eq 16 ] || refuse 'the ID of an update is wanted'
}
project() {
  case $1 in '' | [!a-z0-9]* | *[!a-z0-9_-]*) refuse 'the name of a Compose project is wanted' ;; esac
  [ ${#1} -le 100 ] || refuse 'the name of a Compose project is wanted'
}
compose_service() {
  case $1 in '' | [!A-Za-z0-9_]* | *[!A-Za-z0-9._-]*) refuse 'the name of a Compose service is wanted' ;; esac
  [ ${#1} -le 100 ] || refuse 'the name of a Compose service is wanted'
}
update_action() { case $1 in pull | up | revert | clean) ;; *) refuse 'pull, up, revert or clean is wanted' ;; esac; }
# Of a file as it was read, or "none" where there was none.
sha256_or_none() { [ "$1" = none ] || sha256 "$1"; }
service() {
  case $1 in
    pvestatd | pvedaemon | pveproxy | pvescheduler | pve-ha-lrm | pve-ha-crm | corosync | corosync-qdevice) ;;
    pve-cluster | pve-firewall | qmeventd | chrony) ;;
    *) refuse 'this service is not on the list' ;;
  esac
}
lock_file() {
  case $1 in
    /var/lock/qemu-server/lock-*.conf) id=${1#/var/lock/qemu-server/lock-} && vmid "${id%.conf}" ;;
    /run/lock/lxc/pve-config-*.lock) id=${1#/run/lock/lxc/pve-config-} && vmid "${id%.lock}" ;;
    *) refuse 'the lock file of a guest is wanted' ;;
  esac
}
key_file() {
  case $1 in
    /etc/ssh/ssh_host_ed25519_key.pub | /etc/ssh/ssh_host_rsa_key.pub | /etc/ssh/ssh_host_ecdsa_key.pub) ;;
    /etc/pve/nodes/*/ssh_known_hosts) id=${1#/etc/pve/nodes/} && node "${id%/ssh_known_hosts}" ;;
    *) refuse 'this file is not on the list' ;;
  esac
}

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

# "NODEID ONLINE" of a member, as the cluster file system sees it; nothing for a node that is none.
member() { sed -n "s/^ *\"$1\": { \"id\": \([0-9]*\), \"online\": \([01]\).*/\1 \2/p" "$root/etc/pve/.members" 2>/dev/null; }
has_quorum() { grep -q '"quorate": 1' "$root/etc/pve/.members" 2>/dev/null; }
# The node that a guest is taken from must be off: two nodes that run one guest destroy its disks. A node whose cluster
# file system has stopped is not online there, but corosync still hears it.
must_be_silent() {
  state=$(member "$1")
  [ "${state#* }" != 1 ] || fail "$1 is online"
  [ -z "$state" ] && return
  heard=$(clean timeout 20 pvecm nodes </dev/null 2>/dev/null | awk '/^ *[0-9]+ / { print $1 }')
  [ -n "$heard" ] || fail 'corosync cannot tell which nodes it hears'
  ! printf '%s\n' "$heard" | grep -qx "${state% *}" || fail "$1 is still heard by corosync"
}
# move_config KIND VMID FROM TO
move_config() {
  folder=$1
  [ "$1" = lxc ] || folder=qemu-server
  from=$root/etc/pve/nodes/$3/$folder/$2.conf
  to=$root/etc/pve/nodes/$4
  has_quorum || fail 'this node has no quorum'
  [ -n "$(member "$4")" ] || fail "$4 is no member"
  [ -f "$from" ] || fail "$3 has no such guest"
  [ ! -e "$to/qemu-server/$2.conf" ] && [ ! -e "$to/lxc/$2.conf" ] || fail "$4 has a guest $2"
  must_be_silent "$3"
  note notice "runs: $asked"
  clean timeout 20 mv -T "$from" "$to/$folder/$2.conf" || fail 'it could not be moved'
  echo "moved to $4"
}

# What is left of a node that is no member any more: every file with its digest.
list_folder() {
  clean timeout 30 find "$root/etc/pve/nodes/$1" -type f -exec sha256sum '{}' + | sed "s|  $root/|  /|" | sort
}
folder_digest() { list_folder "$1" | sha256sum | cut -c 1-64; }
must_be_gone() {
  [ -d "$root/etc/pve/nodes/$1" ] || fail "there is no folder of $1"
  must_be_no_member "$1"
}
must_be_no_member() {
  [ "$(uname -n)" != "$1" ] || fail "$1 is this very node"
  grep -q '^[[:space:]]*ring0_addr:' "$root/etc/pve/corosync.conf" || fail 'the members of the cluster cannot be read'
  ! grep -Eq "^[[:space:]]*name:[[:space:]]*$1[[:space:]]*\$" "$root/etc/pve/corosync.conf" || fail "$1 is a member"
}
show_folder() {
  must_be_gone "$1"
  note info "runs: $asked"
  list_folder "$1" | head -c "$longest"
  printf 'digest %s\n' "$(folder_digest "$1")"
}
remove_folder() {
  must_be_gone "$1"
  [ "$(folder_digest "$1")" = "$2" ] || fail 'the folder is not as it was listed'
  copy=$root/var/backups/steward-node-$1.tar
  note notice "runs: $asked"
  clean timeout 60 tar -C "$root/etc/pve/nodes" -cf "$copy" "$1" || fail 'no copy could be made'
  clean timeout 60 rm -r "$root/etc/pve/nodes/$1" || fail 'it could not be removed'
  echo "removed; a copy is in $copy"
}

# Keys that the cluster took over from a node when it joined. They outlive its removal.
keys=$root/etc/pve/priv/authorized_keys
list_keys() {
  must_be_no_member "$1"
  note info "runs: $asked"
  clean timeout 20 grep -E "[[:blank:]]root@$1\$" "$keys" | head -c "$longest"
  exit 0
}
remove_keys() {
  must_be_no_member "$1"
  has_quorum || fail 'this node has no quorum'
  note notice "runs: $asked"
  clean timeout 20 grep -Ev "[[:blank:]]root@$1\$" "$keys" >"$keys.steward"
  # Nobody else's key may go: an empty list would lock the nodes out of each other.
  [ -s "$keys.steward" ] || { clean rm -f "$keys.steward"; fail 'no other key would be left'; }
  clean timeout 20 mv -T "$keys.steward" "$keys" || fail 'it could not be put in place'
  echo "removed"
}

# Files that are written take their new text from the input. Lines that name programs or files do not pass, nor does what
# a template engine would look at (ifupdown2 renders the file, comments too).
quorum_keys='allow_downscale|auto_tie_breaker|expected_votes|last_man_standing|last_man_standing_window|provider|two_node|wait_for_all'
device_keys='algorithm|host|model|sync_timeout|tie_breaker|timeout|tls|votes'
node_keys='debug|timestamp|to_syslog|name|nodeid|quorum_votes|ring[0-7]_addr'
totem_keys='cluster_name|config_version|crypto_cipher|crypto_hash|ip_version|link_mode|secauth|token|token_coefficient|transport|version'
totem_keys="$totem_keys|consensus|join|netmtu|rrp_mode|token_retransmits_before_loss_const"
link_keys='bindnetaddr|knet_link_priority|knet_transport|linknumber|mcastaddr|mcastport|ringnumber'
link_keys="$link_keys|knet_ping_interval|knet_ping_timeout|knet_pong_count"
sections='device|interface|logging|net|node|nodelist|quorum|totem|heuristics'
corosync_line="#[A-Za-z0-9 .,:/_-]*|($sections) *\\{|\\}|($quorum_keys|$device_keys|$node_keys|$totem_keys|$link_keys): *[A-Za-z0-9.:_-]+"
corosync_line="[[:blank:]]*($corosync_line)?[[:blank:]]*"
address_line='(address|netmask|gateway|broadcast) [0-9A-Fa-f.:/]+|mtu [0-9]+'
bridge_line='bridge-(ports|vids|stp|fd|vlan-aware|pvid) [A-Za-z0-9. -]+|vlan-(id|raw-device) [A-Za-z0-9.]+'
bond_line='bond-(slaves|mode|miimon|primary|xmit-hash-policy|lacp-rate) [A-Za-z0-9.+ -]+'
iface_line='(auto|allow-hotplug) [A-Za-z0-9.]+|iface [A-Za-z0-9.]+ inet6? (static|manual|dhcp|auto)'
interfaces_line="[[:blank:]]*(#[A-Za-z0-9 .,:/_-]*|$iface_line|$address_line|$bridge_line|$bond_line)?[[:blank:]]*"
# Sources of packages: nothing that lets APT trust what is not signed. No line begins with a blank: it would go on with
# the line before.
keyring='/usr/share/keyrings/[A-Za-z0-9._-]+'
uri='https?://[A-Za-z0-9.-]+(:[0-9]+)?(/[A-Za-z0-9._~/-]*)?'
names='( [A-Za-z0-9._/-]+)+'
sources_line="(#[^[:cntrl:]]*|Types:( deb| deb-src)+|URIs:( $uri)+|(Suites|Components):$names|Signed-By: $keyring|Enabled: (yes|no))?"
list_line="(#[^[:cntrl:]]*|deb(-src)? (\\[signed-by=$keyring\\] )?$uri$names)?"

# read_input BYTES LINES: exactly so many bytes, and only such lines.
read_input() {
  text=$(timeout 20 head -c "$1" | tr '\0' '\001' && echo .)
  text=${text%.}
  [ ${#text} -eq "$1" ] || fail 'the new text did not come as a whole'
  bad=$(printf '%s' "$text" | grep -Evc "^($2)\$")
  [ "$bad" = 0 ] || fail 'the new text holds a line that is not allowed'
}

# May the second corosync.conf follow from the first? Members may leave, one at a time, and get other addresses and votes;
# links may get another priority, or be removed with their settings; votequorum's own options may change.
# Everything else stays: the cluster's name, its
# encryption, its QDevice. Who joins does that with "pvecm add" on the new node. Prints what is wrong, or nothing.
may_follow='
function wrong(what) { if (!said) { said = 1; print what } }
function whole() {
  if (depth != 0) wrong("its braces do not match")
  if (versions[part] != 1 || version[part] !~ /^[1-9][0-9]?[0-9]?[0-9]?[0-9]?[0-9]?[0-9]?[0-9]?[0-9]?$/) wrong("one config_version is wanted")
}
FNR == 1 { if (part) whole(); part++; depth = 0; path = "" }
{ gsub(/^[ \t]+|[ \t]+$/, "") }
/^#/ || /^$/ { next }
/\{$/ {
  sub(/[ \t]*\{$/, "")
  above[++depth] = path
  path = path "/" $0
  if (path == "/nodelist/node") nodes[part]++
  next
}
$0 == "}" { if (depth < 1) wrong("its braces do not match"); else path = above[depth--]; next }
{
  key = $0; sub(/[ \t]*:.*$/, "", key)
  value = $0; sub(/^[^:]*:[ \t]*/, "", value)
  where = path "/" key
}
where == "/totem/config_version" { version[part] = value; versions[part]++; next }
where ~ /^\/totem\/interface\/(linknumber|ringnumber|knet_link_priority)$/ && value ~ /^[0-9][0-9]?[0-9]?$/ { next }
path == "/totem/interface" {
  of_links[where "=" value] += part == 1 ? 1 : -1
  if (of_links[where "=" value] < 0) wrong("this may not change: " substr(where, 2) "=" value)
  next
}
where ~ /^\/quorum\/(auto_tie_breaker|last_man_standing|two_node|wait_for_all)$/ && value ~ /^[01]$/ {
  if (part == 2 && seen[where]++) wrong(key " stands there twice")
  next
}
path == "/nodelist/node" {
  if ((part, nodes[part], key) in member) wrong("a member has " key " twice")
  member[part, nodes[part], key] = value
  if (part == 2 && key ~ /^ring/ && address[value]++) wrong("two links have the address " value)
  if (part == 2 && key !~ /^(name|nodeid|quorum_votes|ring[0-7]_addr)$/) wrong("a member has " key)
  next
}
{ fixed[where "=" value] += part == 1 ? 1 : -1 }
END {
  whole()
  if (part != 2) wrong("it is empty")
  least = version[1] + 0 > highest + 0 ? version[1] + 0 : highest + 0
  if (version[2] + 0 <= least) wrong("config_version must be higher than " least)
  if (version[2] - least > 100) wrong("config_version is too high")
  for (line in fixed) if (fixed[line] != 0) wrong("this may not change: " substr(line, 2))
  for (i = 1; i <= nodes[1]; i++) known[member[1, i, "name"] "=" member[1, i, "nodeid"]] = 1
  for (i = 1; i <= nodes[2]; i++) {
    name = member[2, i, "name"]
    if (!((name "=" member[2, i, "nodeid"]) in known)) wrong("this is no member: " name)
    if (kept[name]++) wrong("this member stands there twice: " name)
    if (member[2, i, "ring0_addr"] == "") wrong("this member has no address: " name)
  }
  if (nodes[2] < 1 || nodes[2] < nodes[1] - 1) wrong("only one member may leave at a time")
  for (i = 1; i <= nodes[1]; i++) if (member[1, i, "name"] == self && !(self in kept)) wrong("this very node may not leave")
}'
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
# follows FILE HIGHEST: what keeps the new text from following that file, or nothing.
follows() {
  printf '%s' "$text" | clean timeout 20 awk -v self="$(uname -n)" -v highest="$2" "$may_follow" "$1" - ||
    echo 'the new text could not be compared with the present one'
}
# The same for the first of several files that it may follow from.
follows_any() {
  highest=$1
  first=
  shift
  for former; do
    [ -s "$former" ] || continue
    wrong=$(follows "$former" "$highest")
    [ -n "$wrong" ] || return
    first=${first:-$wrong}
  done
  echo "${first:-there is no corosync.conf to compare it with}"
}
versions() { sed -n 's/^[[:blank:]]*config_version:[[:blank:]]*\([1-9][0-9]\{0,8\}\)[[:blank:]]*$/\1/p' "$@" 2>/dev/null; }
replace_corosync() {
  file=$root/etc/pve/corosync.conf
  [ "$2" -le 32768 ] || refuse 'too long'
  read_input "$2" "$corosync_line"
  must_be_unchanged "$file" "$1"
  wrong=$(follows "$file" 0)
  [ -z "$wrong" ] || fail "$wrong"
  note notice "runs: $asked"
  clean timeout 20 cp "$file" "$file.bak" || fail 'no copy could be made'
  printf '%s' "$text" >"$file.new" || fail 'it could not be written'
  clean timeout 20 mv "$file.new" "$file" || fail 'it could not be put in place'
  echo "replaced; the former one is $file.bak"
}
# Corosync reads a file of its own, which the cluster file system writes only with quorum. Without, the new text may
# follow from any file that is still there, so that a broken one can be repaired, and is newer than all of them.
replace_local_corosync() {
  file=$root/etc/corosync/corosync.conf
  [ "$2" -le 32768 ] || refuse 'too long'
  read_input "$2" "$corosync_line"
  ! has_quorum || fail 'this node has quorum: change /etc/pve/corosync.conf'
  must_be_unchanged "$file" "$1"
  shared=$root/etc/pve/corosync.conf
  set -- "$file" "$shared" "$file.bak" "$shared.bak"
  wrong=$(follows_any "$(versions "$@" | sort -n | tail -n 1)" "$@")
  [ -z "$wrong" ] || fail "$wrong"
  note notice "runs: $asked"
  [ ! -e "$file" ] || clean timeout 20 cp "$file" "$file.bak" || fail 'no copy could be made'
  put_in_place "$file"
  echo "replaced; corosync reads it when it starts"
}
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

replace_sources() {
  line=$sources_line
  case $1 in *.list) line=$list_line ;; esac
  read_input "$3" "$line"
  must_be_unchanged "$root$1" "$2"
  note notice "runs: $asked"
  [ "$2" = none ] || clean cp -p "$root$1" "$root$1.bak" || fail 'no copy could be made'
  put_in_place "$root$1"
  echo "replaced"
}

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

# Packages. An upgrade is a unit of its own: neither a lost connection nor a new sshd ends it.
unit=steward-upgrade
log=$root/var/log/$unit.log
apt() { clean DEBIAN_FRONTEND=noninteractive UCF_FORCE_CONFFOLD=1 "$@" 2>&1 </dev/null; }
plan_upgrade() {
  plan=$(apt timeout 60 apt-get -s -o Debug::NoLocking=1 dist-upgrade) || {
    printf '%s\n' "$plan" | tail -n 20
    fail 'apt-get cannot plan an upgrade'
  }
  plan=$(printf '%s\n' "$plan" | grep -E '^(Inst|Remv) ')
  planned=$(printf '%s\n' "$plan" | sha256sum | cut -c 1-64)
}
preview_packages() {
  note info "runs: $asked"
  told=$(apt timeout -k 5 180 apt-get -q -o APT::Update::Error-Mode=any update) || {
    printf '%s\n' "$told" | grep -E '^(Err|E|W):' | tail -n 20
    fail 'the lists of packages could not be refreshed'
  }
  plan_upgrade
  [ ${#plan} -lt $((longest - 100)) ] || fail 'the list is too long to be shown'
  printf '%s\ndigest %s\n' "$plan" "$planned"
}
must_be_planned() {
  plan_upgrade
  [ "$planned" = "$1" ] || fail 'the packages are not as they were shown'
  case "$plan" in *'Remv proxmox-ve '*) fail 'it would remove proxmox-ve' ;; esac
}
upgrade_packages() {
  must_be_planned "$1"
  ! clean timeout 20 systemctl is-active "$unit" >/dev/null 2>&1 || fail 'an upgrade is running'
  note notice "runs: $asked"
  echo "digest $1" >"$log"
  clean timeout 20 systemd-run --quiet --collect "--unit=$unit" "$0" upgrade "$1" </dev/null 2>&1 4>&- || {
    clean rm -f "$log"
    fail 'it could not be started'
  }
  echo 'started'
}
# Runs in the unit. What an upgrade that was cut off has left unfinished is finished first: apt-get does nothing before.
upgrade_now() {
  exec >>"$log" 2>&1 </dev/null
  (
    must_be_planned "$1"
    apt dpkg --force-confdef --force-confold --configure -a &&
      apt apt-get -q -y -o DPkg::Lock::Timeout=120 -o Dpkg::Use-Pty=0 -o Dpkg::Options::=--force-confdef -o Dpkg::Options::=--force-confold dist-upgrade
  )
  status=$?
  note notice "ended with $status: $asked"
  echo "ended with $status"
  exit "$status"
}
# The kernel that starts next is the pinned one, or the newest.
next_kernel() {
  for pin in next-boot-pin proxmox-boot-pin; do
    [ ! -s "$root/etc/kernel/$pin" ] || { head -n 1 "$root/etc/kernel/$pin"; return; }
  done
  find "$root/boot/" -maxdepth 1 -name 'vmlinuz-*' 2>/dev/null | sed 's/.*vmlinuz-//' | sort -V | tail -n 1
}
show_upgrade() {
  note info "runs: $asked"
  if clean timeout 20 systemctl is-active "$unit" >/dev/null 2>&1; then echo 'state running'
  elif [ ! -e "$log" ]; then echo 'state none'
  else
    # Read after the question: it may have ended just then.
    last=$(tail -n 1 "$log")
    case $last in 'ended with '*) echo "state ended ${last#ended with }" ;; *) echo 'state cut-off' ;; esac
  fi
  kernel=$(next_kernel)
  if [ -e "$root/run/reboot-required" ]; then echo 'reboot yes'
  elif [ -z "$kernel" ]; then echo 'reboot unknown'
  elif [ "$kernel" = "$(uname -r)" ]; then echo 'reboot no'
  else echo 'reboot yes'; fi
  head -n 1 "$log" 2>/dev/null
  tail -n +2 "$log" 2>/dev/null | tail -n 40 | head -c "$((longest - 200))"
}

# Owners, modes and names of directories are shown, never a file's content.
# stat_path INDEX PATH: `stat -f` always asks a share's server.
stat_path() {
  # shellcheck disable=SC2016
  found=$(clean timeout -s KILL 8 sh -c 'stat -L -c "%f %u %g %t %T" "$0" && stat -f -c "%a %S" "$0" && stat -L -c %d:%i "$0"' "$2" 2>&1)
  case $?:$found in
    0:*) found=$(printf '%s' "$found" | tr '\n' ' ') ;;
    124:* | 137:* | *'Host is down'*) found=hangs ;;
    *'No such file'* | *'Not a directory'*) found=missing ;;
    *'Permission denied'*) found=denied ;;
    *) found=stale ;;
  esac
  echo "$1 $found"
}
# Each line is a path of the node, "list:PATH" for its subdirectories, "real:PATH" without links,
# or "VMID:PATH" for a running container's view.
stat_paths() {
  index=0
  head -n 300 | {
    while IFS= read -r path; do
      case $path in
        /*) stat_path "$index" "$root$path" & ;;
        list:*) clean timeout -s KILL 8 find "$root${path#list:}" -mindepth 1 -maxdepth 1 -type d ! -name '*[[:cntrl:]]*' -printf "$index /%f\\n" | head -n 300 & ;;
        real:*) { found=$(clean timeout -s KILL 8 realpath -m "$root${path#real:}") && printf '%s =%s\n' "$index" "${found#"$root"}" | head -n 1; } & ;;
        *) pid=$(clean timeout 5 lxc-info -pHn "${path%%:*}" </dev/null) && [ -n "$pid" ] && { stat_path "$index" "$root/proc/$pid/root${path#*:}" & } ;;
      esac
      index=$((index + 1))
    done
    wait
  }
}
# shellcheck disable=SC2016
udev_filter='/^P: [^\n]*\/(usb[0-9]|drm\/)/ {
  count = split($0, line, "\n")
  for (at = 1; at <= count; at++) if (line[at] ~ /^([PNS]: |E: PRODUCT=)/) print line[at]
}'
section() { echo "@$1"; sed 's/^/|/'; }
show_attachments() {
  read_input "$1" '(list:|real:|[1-9][0-9]{2,8}:)?/[^[:cntrl:]]*'
  note info "runs: $asked"
  {
    echo '@steward node'
    [ ! -x "$root/usr/libexec/virtiofsd" ] || echo '@virtiofsd yes'
    printf '%s' "$text" | stat_paths | section files
    clean timeout 10 findmnt -rn -o TARGET,FSTYPE,VFS-OPTIONS,SOURCE | grep -Ev '^/(proc|sys|dev)[/ ]|/\.zfs/' | sed 's|[^/ ]*:[^/ ]*@||' | section mounts
    clean timeout 10 findmnt -rn --fstab -o TARGET,FSTYPE | section fstab
    clean timeout 20 udevadm info --export-db | awk -v RS= "$udev_filter" | section devices
    echo @end
  } 2>/dev/null 4>&- | head -c 524288
}

# The path comes from the container's own settings, which this key cannot write. `entry0` is its first lxc.mount.entry.
test_access() {
  settings=$(clean timeout 20 sed '/^\[/,$d' "$root/etc/pve/lxc/$1.conf" 2>/dev/null) || fail 'this node has no such container'
  case $3 in
    mp*) find_path="s/^$3: (.*,)?mp=\\/*([^,]*[^,/]).*/\\/\\2/p" ;;
    dev*) find_path="s/^$3: (.*,)?(path=)?(\\/dev\\/[^,]+).*/\\3/p" ;;
    *)
      settings=$(printf '%s\n' "$settings" | grep '^lxc\.mount\.entry' | sed -n "$((${3#entry} + 1))p")
      find_path='s/^[^ :=]+[ :=]+[^ ]+ +\/*([^ ]*[^ /]).*/\/\1/p'
      ;;
  esac
  path=$(printf '%s\n' "$settings" | sed -En "$find_path" | head -n 1)
  [ -n "$path" ] || fail 'the container has no such setting'
  in_guest 70 "$1" access "$2" "$path"
}

# Only the type of each path is shown, never its content. A mount that hangs ends the list early.
show_path_types() {
  read_input "$1" '/[^[:cntrl:]]*'
  note info "runs: $asked"
  # shellcheck disable=SC2016
  types=$(printf '%s' "$text" | clean timeout -s KILL 5 sh -c 'while IFS= read -r path; do
    if [ -d "$0$path" ]; then echo directory
    elif [ -b "$0$path" ] || [ -c "$0$path" ]; then echo device
    elif [ -e "$0$path" ]; then echo other
    else echo missing; fi
  done' "$root" 2>/dev/null 4>&-)
  printf '%s\n' "$types"
}

# A sensor that sleeps cannot be read; the others still count.
show_temperatures() {
  note info "runs: $asked"
  clean timeout 20 find -L "$root/sys/class/hwmon" -maxdepth 2 '(' -name name -o -name 'temp*_label' -o -name 'temp*_input' ')' \
    -exec grep -Hs . '{}' + 2>/dev/null | head -c "$longest"
}

# Links are not followed, and passwords in mount options do not leave the node.
show_node_files() {
  note info "runs: $asked"
  cd -P "$root/" || fail 'cannot open the root directory'
  set +f
  {
    for file in etc/systemd/system/*.mount etc/systemd/system/*.automount etc/subuid etc/subgid etc/modules \
      etc/modules-load.d/*.conf etc/modprobe.d/*.conf etc/kernel/cmdline etc/default/grub etc/default/grub.d/*.cfg \
      etc/vzdump.conf etc/exports etc/systemd/network/*.link usr/local/lib/systemd/network/*.link etc/sysctl.conf \
      etc/sysctl.d/*.conf etc/udev/rules.d/*.rules; do
      case $file in *[!A-Za-z0-9/._@:+\\-]*) continue ;; esac
      [ ! -L "$file" ] && [ -f "$file" ] && [ "$(realpath "$file")" = "${PWD%/}/$file" ] || continue
      printf '/%s\n' "$file"
      if [ "$(wc -c <"$file")" -gt 16384 ] || grep -q 'PRIVATE.KEY' "$file"; then continue; fi
      sed -E -e "s/\\b(pass(word2?|wd|phrase)?|secret|token)=(\"[^\"]*\"|'[^']*'|(,,|[^,])+)/\\1=********/gI" \
        -e 's/\b(user(name)?=[^ ,%]*%)[^,]+/\1********/g' -e 's|(://[^/ :@]*:)[^/ ]*@|\1********@|g' \
        -e 's/^/|/' "$file" && printf '\n.\n'
    done
    echo end
  } | head -c "$longest"
}

# A private view of the root disk has no mounts: it shows the files that they cover, and no share can make it hang.
measure_root() {
  run 60 unshare -m sh -c 'mount -n --bind -o ro / /mnt && cd /mnt || exit
    du -sxB1 var/log/journal var/cache/apt/archives usr/lib/modules/* mnt/pve/* mnt/* media/* 2>/dev/null || :'
}

# list_datasets TYPES NAME: a tool such as sanoid keeps thousands of snapshots, so the list may be long.
list_datasets() {
  longest=4194304
  run 25 zfs list -Hpr -t "$1" -s createtxg -o name,used,usedbysnapshots,usedbyrefreservation,usedbydataset,refreservation,written,userrefs,creation,mountpoint "$2"
}

# run_with_receipt SECONDS NAME COMMAND...: an empty unit notes the success in the journal, where PVE's API shows it.
run_with_receipt() {
  limit=$1
  shift
  # shellcheck disable=SC2016
  run "$limit" sh -c '"$@" && systemd-run -qu "steward-done-$0" true' "$@"
}

# The size is the new total, so a repeated call adds nothing. lvextend never shrinks.
grow_pool() {
  [ "$(clean timeout 30 lvs --noheadings -o segtype "$2" 2>/dev/null | tr -d ' ')" = thin-pool ] || fail 'this is no thin pool'
  run 120 lvextend "$1" "$3m" "$2"
}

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
script_text() {
  cat <<'STEWARD_SCRIPT'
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

release=$(cat "$top/etc/os-release" || cat "$top/usr/lib/os-release")
field() { lines "$release" | sed -n "s/^$1=//p" | tr -d "\"'"; }
system=$(field ID)

is_appliance() {
  case $system in haos | hassos | talos | openwrt | flatcar | vyos | truenas* | unraid* | ipfire) return 0 ;; esac
  has midclt || has opnsense-version || [ -e "$top/etc/pfSense-rc" ] || [ -d "$top/opt/vyatta" ]
}
# Some systems also package the tools of others, so the family comes first.
find_manager() {
  case " $system $(field ID_LIKE) " in
    *' debian '* | *' ubuntu '*) set -- apt ;;
    *suse*) set -- zypper ;;
    *' fedora '* | *' rhel '*) set -- dnf ;;
    *' alpine '*) set -- apk ;;
    *' arch '*) set -- pacman ;;
    *) set -- apt dnf zypper apk pacman ;;
  esac
  for manager; do
    case $manager in apt) has apt-get && has dpkg ;; *) has "$manager" ;; esac && return
  done
  return 1
}
is_container() {
  [ -e "$top/run/systemd/container" ] || [ -d "$top/dev/.lxc" ] ||
    tr '\0' '\n' <"$top/proc/1/environ" | grep -q '^container='
}
# "POINT OPTIONS TYPE SOURCE ROOT". A share's own options may name its user, and its source a password.
all_mounts() {
  sed -En 's/^[^ ]+ [^ ]+ [^ ]+ ([^ ]+) ([^ ]+) (r[ow])[^ ]* .*- ([^ ]+) ([^ ]+) (r[ow]).*/\2 \3,\6 \4 \5 \1/p' "$top/proc/self/mountinfo" |
    sed 's|[^/ ]*:[^/ ]*@||'
}

# Processes that have loaded a library which an update has replaced since. This script may be one of them.
report_outdated() {
  section outdated 8000 "$(
    for maps in $(grep -lE ' r-xp .* /(usr/)?lib[^ ]*\.so[^ /]* \(deleted\)$' "$top"/proc/[0-9]*/maps); do
      grep -q steward-update "${maps%/*}/cmdline" || cat "${maps%/*}/comm"
    done | sort -u | head -n 100
  )"
}
report_reboot() {
  report_outdated
  if [ -e "$top/run/reboot-required" ] || [ -e "$top/run/reboot-needed" ]; then fact reboot yes
  elif [ "$manager" = dnf ]; then
    if ask dnf -C needs-restarting -r; then fact reboot no; elif mentions 'Reboot is required'; then fact reboot yes; fi
  elif is_container; then fact reboot no
  fi
  # A container runs the node's kernel.
  is_container && return
  fact kernel "$(uname -r)"
  section kernels 4000 "$(for one in "$top"/lib/modules/*/kernel; do [ ! -d "$one" ] || basename "${one%/*}"; done)"
}

export DEBIAN_FRONTEND=noninteractive UCF_FORCE_CONFFOLD=1 NEEDRESTART_MODE=l
export APT_LISTCHANGES_FRONTEND=none APT_LISTBUGS_FRONTEND=none
apt_upgrade='-q -o APT::Get::AutomaticRemove=false dist-upgrade'
# Without the error mode, which old versions lack, an unreachable repository is only a warning.
apt_refresh() { ask apt-get -q -o APT::Update::Error-Mode=any update && ! mentions '^W: (Failed to fetch|Some index)'; }
apt_ready() {
  ask apt-get -q check || return
  out=$(dpkg-query -W -f '${db:Status-Abbrev} ${Package} is not fully installed. Run: dpkg --configure -a\n' |
    sed -n 's/^.[HUF]. //p')
  [ -z "$out" ]
}
apt_plan() {
  ask apt-get -s -o Debug::NoLocking=1 $apt_upgrade || return
  plan=$(lines "$out" | sed -n 's/^\(Inst [^)]*)\).*/\1/p; s/^\(Remv [^ ]*\).*/\1/p' | sort -u)
}
apt_details() { section held 30000 "$(lines "$out" | sed -n '/kept back:$/,/^[0-9]/p; /to phasing:$/,/^[0-9]/p')"; }
apt_install() {
  apt-get -y -o Dpkg::Use-Pty=0 -o Dpkg::Options::=--force-confdef -o Dpkg::Options::=--force-confold $apt_upgrade
}

dnf_with() { "$@" --setopt=exit_on_lock=1 --setopt=clean_requirements_on_remove=0 '--setopt=*.skip_if_unavailable=0'; }
dnf_refresh() { dnf_with ask dnf --assumeno makecache --refresh; }
dnf_ready() { :; }
dnf_plan() {
  dnf_with ask dnf -C --assumeno upgrade || mentions '^Operation aborted' || return
  plan=$(lines "$out" | sed -n '/^Transaction Summary/q; /^ *Package\( \|$\)/,$p' | grep -E '^ |:$' | tr -s ' ')
  [ -n "$plan" ] || mentions '^Nothing to do'
}
dnf_details() {
  section installed 100000 "$(rpm -qa --qf '%{NAME} %{EVR}\n')"
  # Some distributions publish no advisories, and then nothing is known about security fixes.
  ask dnf -q -C updateinfo list --all && mentions '[0-9]' || return 0
  ask dnf -q -C check-update --security
  case $? in 0 | 100) section security 40000 "$(lines "$out" | cut -d ' ' -f 1)" ;; esac
}
dnf_install() { dnf_with dnf -y upgrade --setopt=metadata_expire=-1 '--setopt=*.metadata_expire=-1'; }

case $system in *tumbleweed* | *slowroll*) zypper_upgrade=dist-upgrade ;; *) zypper_upgrade=update ;; esac
# 100 to 103 are successes with a hint, such as "reboot needed".
zypper_with() { "$@"; case $? in 0 | 10[0-3]) ;; *) return 1 ;; esac; }
zypper_changes() {
  lines "$out" | sed 's/></>\n</g' |
    sed -n '/^<to-[a-z-]*>/p; /^<solvable .*type="package"/{s/ \(summary\|repository\|type\|arch-old\)="[^"]*"//g; p;}'
}
zypper_refresh() { ask zypper -n refresh; }
zypper_ready() { :; }
zypper_plan() {
  zypper_with ask zypper -n -x --no-refresh $zypper_upgrade --dry-run || return
  plan=$(zypper_changes)
}
zypper_details() {
  ask zypper -n -x --no-refresh list-updates --all &&
    section held 30000 "$(lines "$out" | tr '<' '\n' | sed -n 's/^update .*name="\([^"]*\)".*/\1/p')"
  ask zypper -n -x --no-refresh search -t patch && mentions '<solvable ' &&
    zypper_with ask zypper -n -x --no-refresh patch --dry-run --with-interactive --category security &&
    section security 100000 "$(zypper_changes)"
}
zypper_install() { zypper_with zypper -n --no-refresh $zypper_upgrade; }

# apk fetches lists that are a few hours old again, unless it is told otherwise.
apk_upgrade='upgrade --no-progress --cache-max-age 525600'
# Without the option, apk 2.14 keeps lists that are less than four hours old.
apk_refresh() { ask apk update --force-refresh && ! mentions '^(WARNING|ERROR): .*(https?|ftp)://'; }
apk_ready() { :; }
apk_plan() {
  ask apk $apk_upgrade --simulate || return
  plan=$(lines "$out" | sed -n 's/^( *[0-9]*\/[0-9]*) //p' | sort)
}
apk_details() { ask apk version -l '<' && section held 100000 "$(lines "$out" | tr -s ' ')"; }
apk_install() { apk $apk_upgrade; }

# New lists without an upgrade would break the next "pacman -S", so they stay in a copy until the installation.
pacman_own=$(pacman-conf DBPath)
pacman_copy=$home/pacman
pacman_refresh() {
  mkdir -p "$pacman_copy" && ln -sfn "$pacman_own/local" "$pacman_copy/local" &&
    ask pacman -Sy --dbpath "$pacman_copy" --logfile /dev/null
}
pacman_ready() {
  out="unable to lock database: $pacman_own/db.lck exists"
  [ ! -e "$pacman_own/db.lck" ]
}
pacman_plan() {
  ask pacman -Su --dbpath "$pacman_copy" --print --print-format 'package %n %v %R' || return
  plan=$(lines "$out" | sed -n 's/^package //p' | sort)
}
pacman_details() {
  section held 30000 "$(pacman -Qu --dbpath "$pacman_copy" | sed -n 's/ .*\[ignored\]$//p')"
  section installed 100000 "$(pacman -Q)"
}
pacman_install() { cp -pR "$pacman_copy/sync" "$pacman_own/" && pacman -Su --noconfirm --noprogressbar; }

digest() { lines "$plan" | sha256sum | cut -c 1-64; }
failed() {
  if is_locked; then fact failed locked; else fact failed "$1"; fi
  section words 4000 "$(lines "$out" | tail -n 12 | tail -c 3000)"
}
count() {
  allow 230
  wait_until=$(($(now) + 30))
  section system 4000 "$(lines "$release" | grep -E '^(ID|NAME|VERSION_ID)=')"
  # SELinux lets the guest agent's commands do very little.
  ! grep -q qemu_ga_t "$top/proc/self/attr/current" || fact confined yes
  if is_appliance; then fact unsupported appliance
  elif [ -e "$top/run/ostree-booted" ] || [ ! -w "$top/usr" ]; then fact unsupported read-only
  elif ! find_manager; then fact unsupported no-package-manager
  elif ! patiently "$wait_until" "${manager}_ready"; then failed interrupted
  elif ! patiently "$wait_until" "${manager}_refresh"; then failed refresh
  elif ! patiently "$wait_until" "${manager}_plan"; then failed unreadable
  else
    fact manager "$manager"
    fact digest "$(digest)"
    section plan 350000 "$plan"
    "${manager}_details"
    report_reboot
  fi
}

dock() { timely docker "$@"; }
label=com.docker.compose
container_rows='{{if .Id}}["container",{{json .Name}},{{json .Config.Image}},{{json .Image}},{{json .State.Status}},{{.State.ExitCode}},"{{with index .State "Health"}}{{.Status}}{{end}}",{{.RestartCount}},{{json .State.StartedAt}},{{json .HostConfig.RestartPolicy.Name}},{{.State.Pid}}]
["host",{{json (printf "%.10s" .HostConfig.NetworkMode)}},{{.State.OOMKilled}}]
{{range $k,$v := .Config.Labels}}["label",{{json $k}},{{json (printf "%.400s" $v)}}]
{{end}}{{range $k,$v := .NetworkSettings.Ports}}{{range $v}}["port",{{json $k}},{{json .HostIp}},{{json .HostPort}}]
{{end}}{{end}}{{range .NetworkSettings.Networks}}["address",{{json .IPAddress}},{{json .GlobalIPv6Address}}]
{{end}}{{range .Mounts}}["mount",{{json .Source}},{{json .Type}},{{json (index . "Name")}},{{.RW}}]
{{end}}{{end}}'
needed_labels='com\.docker\.(compose\.(project(\.working_dir)?|service|oneoff|config-hash)|swarm\.service\.name)|org\.opencontainers\.image\.title|(coolify|runtipi)\.managed|com\.centurylinklabs\.watchtower\.(enable|monitor-only)|homepage\.href|glance\.url|caddy(_[0-9]+)?|traefik\.http\.routers\.[^."]+\.(rule|entrypoints|tls|tls\.certresolver)'

inspect_all() {
  format=$1
  shift
  ids=$(dock ps -aq "$@") || return
  [ -z "$ids" ] || dock container inspect -f "$format" $ids || { [ $? = 1 ] && dock ps -q >/dev/null; }
}
read_containers() {
  docker_runs && rows=$(inspect_all "$container_rows" "$@") || return
  rows=$(lines "$rows" | sed -En "/^\[\"label\",/{/^\[\"label\",\"($needed_labels)\",/!d;/(Header|Query)[A-Za-z]*\(/d;};/./p")
  brief=$(lines "$rows" | sed -En 's/^\["container","\/([^" ]+)","([^" ]+)","([^" ]+)","([a-z]+)",([-0-9]+),"([a-z]*)",([0-9]+),.*,([0-9]+)]$/\1 \2 \3 \4 \5 \8 \7 \6/p')
  fact now "$(now)"
  section containers 280000 "$rows"
}
report_logs() {
  section logs 70000 "$(
    lines "$brief" | while read -r name _ _ status code _ restarts health; do
      case $status:$code:$health in
        exited:0:* | created:0:*) [ "$verb" = app ] || continue ;;
        running:*:unhealthy | restarting:* | exited:* | created:*) ;;
        *) [ "$restarts" != 0 ] || lines "$web" | grep -q "^$name [0-9]* 5" || continue ;;
      esac
      echo "$name $status$health"
    done | head -n 20 | while read -r name status; do
      {
        dock logs -t --tail 8 "$name" 2>&1 | sort | sed -E 's/^[0-9T:.-]+Z //'
        case $status in
          runningunhealthy) dock container inspect -f '{{range .State.Health.Log}}{{println .Output}}{{end}}' "$name" | grep . | tail -n 1 ;;
          created* | exited*) dock container inspect -f '{{.State.Error}}' "$name" ;;
        esac
      } | grep . | from "$name"
    done
  )"
}
report_failed_containers() { ! read_containers -f "label=$label.config-hash" || report_logs; }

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

unit_names() { lines "$out" | sed -n 's/^[ *]*\([^ ]*\.service\) .*/\1/p'; }
report_systemd() {
  ask systemctl is-system-running
  case $out in initializing | starting) fact booting yes ;; esac
  ask systemctl list-units --type=service --state=running,reloading,failed --plain --no-legend --full || return
  units=$(unit_names)
  out=
  [ -z "$units" ] ||
    ask systemctl show -p Id,Type,ActiveState,Transient,TriggeredBy,BusName,UnitFileState -- $units || return
  section systemd 150000 "$out"
}
# Asking a daemon that was stopped would start it through its socket.
docker_runs() { has docker && grep -qx dockerd "$top"/proc/[0-9]*/comm; }
report_docker() {
  out=
  if docker_runs; then
    ask docker ps -q --no-trunc || return
    ids=$(lines "$out" | grep -Ex '[0-9a-f]{64}')
    out=
    # A container may end between the two questions, which is an error of its own line only.
    [ -z "$ids" ] ||
      ask docker inspect -f '{{.Name}} {{.State.Status}} {{.HostConfig.AutoRemove}} {{with index .State "Health"}}{{.Status}}{{end}} restart={{.HostConfig.RestartPolicy.Name}}' $ids ||
      mentions '[Nn]o such' || return
  fi
  section docker 60000 "$out"
}
# from SOURCE: the end of a log, with its source before each line.
from() { tail -n 8 | cut -c 1-300 | while read -r line; do lines "$1 $line"; done; }
# The last words of whatever has failed. A rollback erases these logs.
recent_errors() {
  if [ -d "$top/run/systemd/system" ]; then
    ask systemctl list-units --type=service --state=failed,auto-restart --plain --no-legend --full
    for unit in $(unit_names | head -n 8); do
      ask journalctl -q -b -n 8 -o cat "_SYSTEMD_UNIT=$unit" && lines "$out" | from "$unit"
    done
  elif has rc-status; then
    # A service that cannot start is "stopped", and one that its supervisor has given up is "failed".
    ask rc-status --nocolor
    for unit in $(lines "$out" | sed -En 's/^ *([^ ]+) +\[ *(crashed|failed|stopped).*/\1/p' | sort -u | head -n 8); do
      tail -n 500 "$top/var/log/messages" | grep -F "$unit" | grep -vF "ERROR: $unit failed to start" | from "$unit"
    done
  fi
  if docker_runs && ask docker ps -n 4 -f status=restarting -f status=exited --format '{{.Names}}'; then
    for name in $out; do ask docker logs --tail 8 "$name" && lines "$out" | from "$name"; done
  fi
  lines "$web" | grep -q ' 5' || return 0
  {
    ask journalctl -q -n 200 --since -20s -o cat && lines "$out"
    for server in nginx apache2 httpd lighttpd; do
      find "$top/var/log/$server" -name '*error?log' -mmin -1 -exec tail -n 3 {} \;
    done
  } | grep -iE 'error|fatal|exception|cannot' | from web
}
listening_sockets() {
  cat "$top/proc/net/tcp" "$top/proc/net/tcp6" | sed -n 's/^ *[0-9]*: \([0-9A-F:]*\) [0-9A-F:]* 0A .*/\1/p' | sort -u
}
health() {
  web=
  allow 40
  if [ -d "$top/run/systemd/system" ]; then report_systemd
  elif has rc-status; then
    [ ! -e "$top/run/openrc/rc.starting" ] || fact booting yes
    # It also fails if a service has crashed.
    ask rc-status --nocolor --servicelist || mentions crashed && section openrc 60000 "$(lines "$out" | tr -s ' ')"
    section openrc-manual 8000 "$(rc-status --nocolor --manual | tr -s ' ')"
  fi
  if [ -r "$top/proc/net/tcp" ]; then
    section random-ports 100 "$(cat "$top/proc/sys/net/ipv4/ip_local_port_range")"
    sockets=$(listening_sockets)
    section ports 60000 "$sockets"
    report_web
  fi
  report_network
  ! has docker || report_docker
  section errors 40000 "$(recent_errors)"
}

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

read_table() {
  table=$(inspect_all '{{json (index .Config.Labels "com.docker.compose.service")}} {{.State.Status}} {{.Config.Image}} {{.Image}} {{json (index .Config.Labels "com.docker.compose.config-hash")}} {{.Created}} {{.Id}} {{if or .HostConfig.VolumesFrom (eq (printf "%.10s" .HostConfig.NetworkMode) "container:")}}tied{{else}}free{{end}}' \
    -f "label=$label.project=$project" -f "label=$label.oneoff=False" -f "label=$label.config-hash") || return
  ! lines "$table" | grep -Eqvx '|"[A-Za-z0-9_][A-Za-z0-9_.-]*" [a-z]+ [A-Za-z0-9][A-Za-z0-9_.:/@-]* [a-z0-9:]+ "[0-9a-f]+"( [^ ]+){3}' &&
    table=$(lines "$table" | tr -d '"')
}
running() { lines "$table" | grep -E '^[^ ]+ (running|restarting) '; }
column() { cut -d ' ' -f "$1"; }
running_services() {
  for service in $(running | column 1 | sort -u); do
    echo "$service $(running | column 1 | grep -cFx "$service") $(running | column 1,3,4 | grep -m 1 "^$service " | column 2,3)"
  done
}
read_project() {
  read_table && [ -n "$table" ] || return
  ! dock image inspect -f '{{json .Config.Labels}}' $(lines "$table" | column 4 | sort -u) |
    grep -Eq "\"$label\.project\.(config_files|environment_file)\":" || return
  setup=$(dock container inspect -f '{{$l := .Config.Labels}}{{index $l "com.docker.compose.project.working_dir" | printf "%q"}}{{range split (index $l "com.docker.compose.project.config_files") ","}}
--file={{printf "%q" .}}{{end}}{{with index $l "com.docker.compose.project.environment_file"}}{{range split . ","}}
--env-file={{printf "%q" .}}{{end}}{{end}}' "$({ running; lines "$table"; } | head -n 1 | column 7)") || return
  case $setup in *\\*) return 1 ;; esac
  setup=$(lines "$setup" | tr -d '"')
}
enter_project() {
  set -f
  IFS='
'
  case $setup in /*) cd "${setup%%"$IFS"*}" ;; *) false ;; esac
}
in_project() (
  enter_project || exit
  unset LC_ALL LANGUAGE
  export PWD
  dock compose --ansi never -p "$project" --project-directory "$PWD" "$@"
)
compose() (
  enter_project && in_project ${setup#*"$IFS"} "$@"
)
compose_up() {
  chosen=$(lines "$1" | sed -En 's/^([^ ]+) ([0-9]+).*/--scale=\1=\2 \1/p')
  shift
  [ -z "$chosen" ] || compose --profile '*' up -d --no-build --pull never "$@" $chosen 2>&1
}
recreate() { compose_up "$1" --no-start || compose_up "$1" --no-start --no-deps; }
start_only() { compose_up "$1" --no-recreate --no-deps; }
file_times() (
  enter_project || exit
  for option in ${setup#*"$IFS"}; do [ -f "${option#*=}" ] && date -u -r "${option#*=}" +%Y-%m-%dT%H:%M:%S || exit; done
)
one_shots() { { awaited_jobs; finished_jobs; } | sort -u; }
finished_jobs() {
  ends=$(inspect_all '{{index .Config.Labels "com.docker.compose.service"}} {{.State.Status}}:{{.State.ExitCode}}:{{.HostConfig.RestartPolicy.Name}} {{.Config.Image}}' \
    -f "label=$label.project=$project" -f "label=$label.oneoff=False")
  plain=$(compose config --services)
  lines "$ends" | grep -E '^[^ ]+ exited:0:(no|on-failure)? ' | while read -r service _ image; do
    is_service "$service" && lines "$plain" | grep -Fqx "$service" && ! running | column 1 | grep -Fqx "$service" &&
      lines "$ends" | grep -E '^[^ ]+ (running|restarting):[0-9]+:(always|unless-stopped) ' | column 3 | grep -Fqx -- "$image" &&
      echo "$service 1"
  done
}
awaited_jobs() {
  found=$(compose --profile '*' config $(running | column 1) | sed -En '/^  [^ ]+:$/h; /^    image: /{G;s/^    image: (.*)\n  (.*):$/\2 \1/p;}; /^      [^ ]+:$/{N;s/^ *(.*):\n *condition: service_completed_successfully$/\1/p;}')
  lines "$found" | while read -r service image; do
    is_service "$service" && lines "$found" | grep -Fqx "$service" && running | column 3 | grep -Fqx -- "$image" &&
      ! running | column 1 | grep -Fqx "$service" && echo "$service 1"
  done
}
differing() { while read -r line; do lines "$hashes" | grep -Fqx "$(lines "$line" | column 1,5)" || lines "$line"; done; }
resolved_hashes() {
  parents=$(running | while read -r service _ _ _ _ _ container _; do lines "s/^\(    network_mode: \)service:$service\$/\1container:$container/"; done)
  compose --profile '*' config | sed "$parents" | in_project -f - --profile '*' config --hash '*'
}
state_of_files() {
  written=$(file_times) || { echo missing; return; }
  hashes=$(compose --profile '*' config --hash '*') || { echo unreadable; return; }
  suspects=$(lines "$table" | grep . | differing)
  [ -z "$suspects" ] || suspects=$(hashes=$(resolved_hashes); lines "$suspects" | differing)
  if { lines "$written" | sed 's/$/ file/'; lines "$table" | column 6; } | sort | tail -n 1 | grep -q file &&
    compose config --services | grep -Fqvx -- "$(lines "$table" | column 1)"; then echo edited; return; fi
  verdict=unreadable
  for option in '' --no-deps; do
    if out=$(compose_up "$(running_services)" --dry-run --no-start $option); then
      verdict=unchanged
      suspects=$(lines "$suspects" | while read -r line; do
        [ -n "$line" ] && name=$(dock container inspect -f '{{.Name}}' "$(lines "$line" | column 7)") &&
          mentions "Container ${name#/} +Recreate" && lines "$line"
      done)
      ! mentions '(Volume|Network) .* Creat' && ! lines "$suspects" | grep -Eqv '^$|^[^ ]+ (running|restarting) ' || { verdict=edited; break; }
      [ -n "$suspects" ] || break
    elif mentions 'unknown flag: --dry-run'; then verdict=unchanged
    fi
  done
  [ -z "$(table=$suspects; running)" ] || verdict=edited
  in_time && echo "$verdict" || echo unreadable
}

repository_of() { case ${1##*/} in *:*) lines "${1%:*}" ;; *) lines "$1" ;; esac; }
is_built() {
  known=$(dock image inspect -f '{{$id := .Id}}{{$own := false}}{{with index .Config "Labels"}}{{$own = index . "com.docker.compose.service"}}{{end}}known{{range .RepoDigests}}{{if not (and $own (eq (index (split . "@") 1) $id))}}
{{.}}{{end}}{{end}}' "$1" "$2")
  [ -n "$known" ] && ! lines "$known" | sed -n 's/@.*//p' |
    grep -Fqx "$(repository_of "$1" | sed -E 's,^(index\.)?docker\.io/,,; s,^library/([^/]*)$,\1,')"
}
fetch() {
  out=$(timely curl -q -gsL -m 10 --max-redirs 3 --max-filesize 100000 $transport -w '\n%{http_code}' "$@" | tr -d '\r')
  code=${out##*[!0-9]}
}
fetch_head() {
  fetch -I -H 'Accept: application/vnd.oci.image.index.v1+json, application/vnd.docker.distribution.manifest.list.v2+json, application/vnd.oci.image.manifest.v1+json, application/vnd.docker.distribution.manifest.v2+json' \
    "$@" "$scheme://$host/v2/$path/manifests/${tag:-latest}"
}
challenge() { lines "$out" | sed -En "s/^www-authenticate: *bearer.*[ ,]$1=\"([^\"]*)\".*/\1/Ip" | tail -n 1; }
ask_anonymously() {
  scheme=https
  fetch_head
  [ "$code" != 000 ] || [ -z "$insecure" ] || { scheme=http; fetch_head; }
  realm=$(challenge realm)
  [ "$code" = 401 ] && [ -n "$realm" ] || return
  fetch -G --data-urlencode "service=$(challenge service)" --data-urlencode "scope=repository:$path:pull" --url "$realm"
  [ "$code" != 200 ] ||
    fetch_head -H "Authorization: Bearer $(lines "$out" | sed -En 's/.*"(access_)?token" *: *"([^"]*)".*/\2/p' | head -n 1)"
}
digest_after() { lines "$out" | sed -En "s/^$1: *(sha256:[0-9a-f]{64})\$/\1/Ip" | tail -n 1 | grep .; }
ask_registry() {
  path=$(repository_of "$1")
  tag=${1#"$path"} host=docker.io code= insecure= transport='--proto =https'
  tag=${tag#:}
  case $path in *[.:]*/* | localhost/*) case ${path%%/*} in *[.:]* | localhost) host=${path%%/*} path=${path#*/} ;; esac ;; esac
  case $host in docker.io | index.docker.io) host=registry-1.docker.io; case $path in */*) ;; *) path=library/$path ;; esac ;; esac
  lines "$host" | grep -Eqx '(localhost|127(\.[0-9]+){3})(:[0-9]+)?' || lines "$plain_hosts" | grep -Fqx "$host" &&
    insecure=--insecure transport='-k --proto =http,https'
  ! has curl || ask_anonymously
  case $code in
    200) digest_after docker-content-digest && return ;;
    429) echo limited; return ;;
  esac
  [ $((deadline - $(now))) -lt 30 ] || allow 30
  ask docker buildx imagetools inspect "$1" && digest_after digest && return
  if ! mentions 'toomanyrequests|Too Many' && ask docker manifest inspect -v $insecure "$1"; then
    lines "$out" | tr -d ' \t\n' | grep -Eo '"(Descriptor|config)":\{[^}]*' |
      sed -En 's/^"Descriptor"/"manifest"/; s/^"([a-z]+)".*"digest":"(sha256:[0-9a-f]{64})".*/\1 \2/p' | head -n 60
  elif mentions 'toomanyrequests|Too Many'; then echo limited
  elif [ "$code" = 404 ]; then echo not-found
  elif [ "$code" = 401 ] || [ "$code" = 403 ] || mentions '[Uu]nauthorized|denied|no basic auth'; then echo refused
  else echo no-answer
  fi
}
ask_registries() {
  plain_hosts=$(dock info -f '{{range .RegistryConfig.IndexConfigs}}{{if not .Secure}}{{println .Name}}{{end}}{{end}}')
  asked=0
  for pair in $(lines "$brief" | sed -En 's/^[^ ]+ ([A-Za-z0-9][A-Za-z0-9_.:\/-]*) ([^ ]+) (running|restarting) .*/\1,\2/p' | sort -t , -k 1,1 -u); do
    in_time || break
    { if is_built "${pair%,*}" "${pair#*,}"; then echo built; else ask_registry "${pair%,*}"; fi | sed "s,^,${pair%,*} ,"; } &
    [ $(((asked += 1) % 4)) != 0 ] || wait
  done
  wait
}

choose_action() {
  action=$1 record=$home/apps/$id
  run=$record/$1 job="app-run $id [^ ]* $1"
}
start_action() {
  case $action:$(state | head -n 1) in
    *running | *none) ;;
    revert:* | *failed | *changed | *cut-off) rm -rf "$run" ;;
  esac
  detach "$id-$action-$$" app-run "$id" "$project" "$action"
}
image_of() { dock image inspect -f '{{.Id}}' "$1"; }
action_state() {
  state
  [ -e "$record/services" ] || return 0
  section services 60000 "$(cat "$record/services")"
  section images 60000 "$(cat "$record/images")"
  ! docker_runs || section tags 30000 "$(
    while read -r _ _ reference old new _; do [ "$old" = "$new" ] || echo "$reference $(image_of "$reference")"; done <"$record/services"
  )"
}

hold() { dock tag "$2" "$(repository_of "$1"):steward-$id-$(lines "${2#*:}" | cut -c 1-12)" 2>&1; }
held_by() { tags=$(dock images --format '{{.Repository}}:{{.Tag}}') && { lines "$tags" | grep -E ":steward-$1-[0-9a-f]{12}\$" || :; }; }
release() { held=$(held_by "$1") && for tag in $held; do dock rmi "$tag" 2>&1 || in_time || return; done; }
set_tags() {
  while read -r _ _ reference old new digest; do
    [ "$1" = old ] && image=$old || image=$new
    case $1:$digest in new:?*) ;; *) [ "$old" != "$new" ] || continue ;; esac
    dock tag "$image" "$reference" 2>&1 || return
  done
}
set_back() {
  [ -e "$record/moved" ] || return 0
  allow 60
  read -r moved before <"$record/moved"
  [ -z "$before" ] || dock tag "$before" "$moved" 2>&1 && rm "$record/moved"
}
forget_old_updates() {
  for old in "$home"/apps/????????????????; do
    [ ! -e "$old/clean/result" ] || release "${old##*/}"
    ! is_old "$old" || { held=$(held_by "${old##*/}") && [ -z "$held" ] && rm -rf "$old"; }
  done >/dev/null
}
refuse() { echo "$1"; result=changed; false; }
configuration_sum() { { compose --profile '*' config || echo "$$"; } | sha256sum; }
is_unedited() { [ "$(configuration_sum)" = "$(cat "$record/sum")" ] || { files=$(state_of_files) && [ "$files" = unchanged ]; }; }
check_files() { is_unedited || refuse "The Compose files are $files."; }

download() {
  before=$(image_of "$1") || before=$2
  platform=$(dock image inspect -f '--platform={{.Os}}/{{.Architecture}}' "$2")
  [ "${platform##*/}" != "$(dock version -f '{{.Server.Arch}}')" ] || platform=
  hold "$1" "$before" && echo "$1 $before" >"$record/moved" && sync -f "$record" || return
  allow 3600
  ask docker pull $platform "$1" && allow 60 && digest=$(digest_after digest) && new=$(image_of "$1") && hold "$1" "$new"
  status=$?
  lines "$out" | tail -n 4
  pulled="$pulled
$1 ${new-} ${digest-}"
  set_back && return "$status"
}
action_pull() {
  [ ! -e "$record/services" ] || return 0
  forget_old_updates
  allow 300
  read_project && [ -n "$(running)" ] || refuse 'No service of the project runs, or its labels cannot be used.' || return
  rm -f "$record/sum"
  sum=$(configuration_sum)
  check_files && lines "$sum" >"$record/sum" || return
  ran=$(running_services) pulled=
  lines "$setup" >"$record/setup" || return
  one_shots >"$record/one-shots"
  lines "$ran" | while read -r _ _ reference old; do
    case $reference in *@*) continue ;; esac
    is_built "$reference" "$old" || { hold "$reference" "$old" >&3 && echo "$reference,$old"; } || exit
  done 3>&1 >"$record/wanted" || return
  for pair in $(sort -t , -k 1,1 -u "$record/wanted"); do download "${pair%,*}" "${pair#*,}" || return; done
  lines "$ran" | while read -r service replicas reference old; do
    new=$(lines "$pulled" | while read -r one rest; do [ "$one" != "$reference" ] || echo "$rest"; done)
    echo "$service $replicas $reference $old ${new:-$old}"
  done >"$record/services.new" || return
  report_images $(column 4,5 <"$record/services.new") | sed -n 's/^|\(\["image"\)/\1/p' >"$record/images"
  find_store
  sync -f "$root" "$store"
  sync -f "$record"
  mv "$record/services.new" "$record/services"
}

read_record() {
  services=$(cat "$record/services") && setup=$(cat "$record/setup") || refuse 'No download is recorded for this update.'
}
stale() {
  lines "$services" | while read -r line; do
    set -- "$1" $line
    [ "$1" = old ] && image=$5 || image=$6
    own=$(lines "$table" | grep "^$2 " | column 4)
    [ "$(lines "$own" | grep -cFx "$image")" -ge "$3" ] || lines "$line"
  done
}
expect_images() {
  allow 60
  read_table && due=$(stale "$1" | column 1) && [ -z "$due" ] || { echo "Without the $1 image:" ${due-}; false; }
}
action_up() {
  read_record || return
  if [ -e "$record/begun" ]; then
    read_table && check_files || { result=failed; return 1; }
  else
    read_project && [ "$setup" = "$(cat "$record/setup")" ] && [ "$(running_services)" = "$(lines "$services" | column 1-4)" ] ||
      refuse 'The project no longer runs as it did before the download.' || return
    check_files || return
  fi
  lines "$services" | while read -r _ _ reference _ new digest; do [ -n "$digest" ] || [ "$(image_of "$reference")" = "$new" ] || exit; done ||
    refuse 'An image of the project was built again since its start.' || return
  : >"$record/begun" && lines "$services" | set_tags new || return
  allow 900
  all=$(cat "$record/services" "$record/one-shots")
  recreate "$all" && start_only "$all" || { in_time || echo 'Compose did not finish in time.'; return 1; }
  expect_images new
}
only_defined() { while read -r service rest; do ! lines "$defined" | grep -Fqx "$service" || echo "$service $rest"; done; }
recreate_stale() {
  for _ in 1 2 3; do
    read_table && due=$(stale old | only_defined) && [ -n "$due" ] || return
    lines "$due" | set_tags old
    compose_up "$(
      lines "$services" | only_defined | while read -r service replicas reference old _; do
        [ "$(image_of "$reference")" = "$old" ] &&
          { lines "$due" | grep -q "^$service " || lines "$table" | grep -q "^$service .* tied\$"; } && echo "$service $replicas"
      done
    )" --no-start --no-deps
  done
}
action_revert() {
  [ -e "$record/services" ] || [ ! -d "$record/pull" ] || return 0
  read_record && lines "$services" | set_tags old && read_table || return
  allow 900
  defined=$(compose --profile '*' config --services) || echo 'Compose cannot read the files of the project.'
  if [ -n "$(stale old)" ] && [ -n "$defined" ]; then
    [ -z "$(lines "$services" | column 3,4 | sort -u | column 1 | uniq -d)" ] && is_unedited && recreate "$services"
    recreate_stale
  fi
  lines "$services" | set_tags old && expect_images old || return
  allow 600
  [ "$(lines "$services" | only_defined)" = "$services" ] && start_only "$services" && return
  allow 120
  ids=$(lines "$services" | while read -r service replicas _; do lines "$table" | grep -m "$replicas" "^$service " | column 7; done)
  dock start $ids >/dev/null || dock start $ids 2>&1 >/dev/null
}
action_clean() { release "$id"; }

run_action() {
  begin_job || return
  trap 'set_back; exit' HUP INT TERM
  for earlier in pull up revert; do
    [ "$earlier" != "$action" ] || break
    while (choose_action "$earlier"; state | grep -qx '@state running'); do sleep 3; done
  done
  allow 300
  [ "$action" != revert ] || until dock ps -q >/dev/null || ! in_time; do sleep 3; done
  [ -s "$record/project" ] || echo "$project" >"$record/project"
  if ! docker_runs; then echo 'Docker does not run.'
  elif [ "$(cat "$record/project")" != "$project" ]; then refuse 'This update belongs to another project.'
  elif is_steward; then echo 'Steward does not update its own project.'
  elif set_back && allow 300 && "action_$action"; then result=succeeded
  fi
  fact state "$result" >"$run/result.new"
  end_job
}

report_images() {
  section images 60000 "$([ $# = 0 ] || dock image inspect -f '["image",{{json .Id}},{{.Size}},{{with index .Config "Labels"}}{{json (printf "%.120s" (or (index . "org.opencontainers.image.version") ""))}}{{else}}""{{end}}]{{range .RepoDigests}}
["digest",{{json .}}]{{end}}' "$@")"
}
probe_ports() {
  probed=0 seen=
  while IFS='"' read -r _ kind _ first _ host _ port _; do
    case $kind:$first in container:*) name=${first#/} seen= ;; port:*/tcp) ;; *) continue ;; esac
    [ "$kind" = port ] && [ "$port" != "$seen" ] || continue
    seen=$port
    is_web_port "$port" || is_web_port "${first%/*}" && [ $((probed += 1)) -le 60 ] || continue
    case $host in '' | 0.0.0.0) host=127.0.0.1 ;; ::) host=::1 ;; esac
    { code=$(http_status "$host" "$port"); echo "$name $port ${code:--}"; } &
  done
  wait
}
report_containers() {
  report_images $(lines "$brief" | cut -d ' ' -f 3 | sort -u)
  web=$(lines "$rows" | probe_ports)
  section web 10000 "$web"
  report_logs
}
app() { ! read_containers -f "label=$label.project=$project" -f "label=$label.config-hash" || report_containers; }
is_steward() { [ -n "$(dock ps -aq -f "label=$label.project=$project" -f label=org.opencontainers.image.title=Steward)" ]; }
restart_service() {
  allow 80
  docker_runs && ! is_steward &&
    dock restart $(dock ps -aq -f "label=$label.project=$project" -f "label=$label.service=$1" -f "label=$label.oneoff=False") >/dev/null
  allow 25
}

resolve_paths() {
  sed -En 's/^\["(mount|volume|root|store)","(\/[^"\\]*)".*/\2/p' | sort -u | while IFS= read -r path && in_time; do
    timeout -s KILL 3 sh -c 'kind=data; [ -d "$0/." ] || [ -f "$0" ] || [ ! -e "$0" ] || kind=special
      real=$(readlink -f "$0") && case $real in *[[:cntrl:]]*) ;; *) printf "%s\t%s\t%s\t.\n" $kind "$0" "$real" ;; esac' "$path"
  done
}
list_disks() {
  for disk in "$top"/sys/class/block/*; do
    case ${disk##*/} in loop* | ram* | zram* | sr* | fd*) continue ;; esac
    [ "$(cat "$disk/size")" = 0 ] || printf '%s\t%s\t%s\t%s\t%s\n' "$(readlink "$disk")" "$(ls "$disk/slaves" | tr '\n' ' ')" \
      "$(cat "$disk/dm/name")" "$(cat "$disk/device/model")" "$(tr -c 'a-z0-9-' '\n' <"$disk/device/vpd_pg83" | grep -Eom 1 'drive-scsi[0-9]+')"
  done
}
volume_rows='["volume",{{$to := ""}}{{range split (index .Options "o") ","}}{{if eq . "bind" "rbind"}}{{$to = index $.Options "device"}}{{end}}{{end}}{{json $to}},{{json .Name}},{{json .Driver}},{{json (index .Options "type")}}]'
find_store() {
  root=$(dock info -f '{{.DockerRootDir}}')
  store=$root
  dock info -f '{{.DriverStatus}}' | grep -q io.containerd.snapshotter || return
  store=$({
    sed -En 's|^[^ ]+ [^ ]*/rootfs/[a-z-]+/[0-9a-f]{64} .*upperdir=(/[^, ]*)/io\.containerd\.snapshotter.*|\1|p' "$top/proc/mounts"
    sed -En "s/^root *= *[\"'](.+)[\"'].*/\1/p" "$top/etc/containerd/config.toml"
    [ -d "$top/var/lib/containerd" ] && echo /var/lib/containerd || lines "$root"
  } | head -n 1)
}
report_storage() {
  ! find_store || section sizes 60000 "$(dock image ls -a --no-trunc --format '{{.ID}} {{.Size}}' | grep -F "$(lines "$brief" | column 3)")"
  volumes=$(
    lines "[\"root\",\"$root\"]"
    [ "$store" = "$root" ] || lines "[\"store\",\"$store\"]"
    dock volume inspect -f "$volume_rows" -- $(lines "$rows" | sed -En 's/^\["mount",.*,"volume","([A-Za-z0-9_.-]+)",[a-z]+]$/\1/p' | sort -u)
  )
  section volumes 40000 "$volumes"
  fact free "$(timely stat -f -c '%S %a' "$root")"
  [ "$store" = "$root" ] || fact store-free "$(timely stat -f -c '%S %a' "$store")"
  section paths 60000 "$(lines "$rows
$volumes" | resolve_paths)"
  section mounts 60000 "$(all_mounts | grep -Ev '^/(proc|sys|snap)/|^[^ ]+ [^ ]+ nsfs |^[^ ]*/[0-9a-f]{64}(/merged|/mounts/[a-z]+|/rootfs)? ')"
  is_container || section disks 30000 "$(list_disks)"
}
report_databases() {
  section addresses 10000 "$(timely ip -o addr show | sed -En 's/.* inet6? ([0-9a-f.:]+).*/\1/p')"
  section connections 20000 "$(lines "$brief" | while read -r name _ _ _ _ pid _; do
    cat "$top/proc/$pid/net/tcp" "$top/proc/$pid/net/tcp6" |
      sed -En "s/^ *[0-9]+: [0-9A-F:]+ ([0-9A-F]+:(0599|05F1|0CEA|1538|18EB|6989)) .*/$name \1/p" | sort -u | head -n 10
  done)"
}
list_programs() {
  for proc in "$top"/proc/[0-9]*; do
    read -r size _ <"$proc/statm" && [ "$size" != 0 ] && read -r name <"$proc/comm" || continue
    group=
    while read -r line; do group=$line; done <"$proc/cgroup"
    case $group in *:/system.slice/docker-*.scope* | *:/docker/*) ;; *) printf '/%s %s\n' "${group##*/}" "$name" ;; esac
  done
}
report_services() {
  programs=$(list_programs)
  section processes 40000 "$(lines "$programs" | sort -u)"
  [ ! -r "$top/proc/net/tcp" ] || section ports 60000 "$(listening_sockets)"
  if [ -d "$top/run/systemd/system" ]; then
    ask systemctl list-units --type=service --state=running --plain --no-legend --full && section services 20000 "$(unit_names)"
  elif has rc-status; then
    ask rc-status --nocolor --servicelist || mentions crashed &&
      section services 20000 "$(lines "$out" | sed -En 's/^ *([^ ]+) +\[ *started.*/\1/p')"
  fi
}
apps() {
  allow 100
  ending=$((deadline + 110))
  has docker || { fact failed no-docker; return; }
  docker_runs || { fact failed docker-stopped; return; }
  read_containers || return
  fact compose "$(dock compose version --short | head -n 1)"
  report_containers
  report_storage
  report_databases
  report_services
  section files 20000 "$(
    for project in $(lines "$rows" | sed -En 's/^\["label","com.docker.compose.project","([a-z0-9][a-z0-9_-]*)"]$/\1/p' | sort -u); do
      in_time && read_project && echo "$project $(state_of_files)"
    done
  )"
  deadline=$ending
  [ -z "$counts" ] || section registry 60000 "$(ask_registries)"
}

# "UID GID GROUPS NAME" of each kind of process. Kernel threads have no VmRSS.
list_processes() {
  cat "$top"/proc/[0-9]*/status | tr '\t' ' ' |
    sed -n '/^Name:/h; /^[UG]id:/H; /^Groups:/{s/ *$//;s/ /,/g;H;}; /^VmRSS:/{x;s/\n/ /g;p;}' |
    sed -En 's/^Name: (.*) Uid: [0-9]+ ([0-9]+) .* Gid: [0-9]+ ([0-9]+) .* Groups:([0-9,]*)$/\2 \3 0\4 \1/p' |
    sort -u | head -n 400
}
# Without what every system mounts by itself.
list_mounts() {
  all_mounts |
    grep -Ev '^/(proc|sys|run|boot|snap|var/lib/(docker|kubelet|containers|containerd))?[/ ]|^/dev(/(\.lxc[^ ]*|console|full|hugepages|mqueue|null|ptmx|pts|u?random|shm|tty[0-9]*|zero))? |^[^ ]+ [^ ]+ (overlay|squashfs|nsfs|tmpfs [^ ]+ /$)' |
    sed 's/ [^ ]*$//' | head -n 60
}
# The options of fstab may hold a password, so only "noauto" is passed on.
list_fstab() {
  while read -r source point type options rest; do
    case $source in '#'* | *:*@*) continue ;; esac
    case $type in cifs | smb3 | nfs* | virtiofs | fuse*) ;; *) continue ;; esac
    case ,$options, in *,noauto,*) options=noauto ;; *) options=auto ;; esac
    lines "$point $options $type $source"
  done <"$top/etc/fstab" | head -n 30
}

# as_user UID SCRIPT ARGUMENTS...: with the groups that the user's processes have, which may differ from /etc/group.
as_user() {
  uid=$1
  shift
  ids=$(lines "$processes" | sed -n "s/^$uid \([0-9]*\) 0,*\([0-9,]*\) .*/\1,\2/p" | head -n 1)
  account=$(lines "$accounts" | grep -m 1 " $uid [0-9]*\$")
  if [ "$uid" = 0 ]; then set -- /bin/sh -c "$@"
  elif ! setpriv --help | grep -q reuid; then set -- su -s /bin/sh -- "${account%% *}" -c "$@"
  elif [ -n "$ids" ]; then set -- setpriv "--reuid=$uid" "--regid=${ids%%,*}" "--groups=${ids%,}" /bin/sh -c "$@"
  elif [ -n "$account" ]; then set -- setpriv "--reuid=$uid" "--regid=${account##* }" --init-groups /bin/sh -c "$@"
  else set -- setpriv "--reuid=$uid" "--regid=$uid" --clear-groups /bin/sh -c "$@"
  fi
  (cd / && timeout -s KILL "$patience" "$@")
}
# Prints "UID RIGHTS ENTRIES CLOSED UNWRITABLE PATH". Nothing is opened: a serial device would reset.
rights_script='for path; do
  rights=- count=0 closed=0 unwritable=0
  [ ! -e "$path" ] || rights=e
  [ ! -r "$path" ] || { [ -d "$path" ] && [ ! -x "$path" ]; } || rights=${rights}r
  [ ! -w "$path" ] || rights=${rights}w
  for entry in "$path"/*; do
    [ "$entry" != "$path/*" ] || break
    count=$((count + 1))
    case ${entry##*/} in lost+found | [#@\$]*) continue ;; esac
    [ "$count" -le 30 ] && [ ! -L "$entry" ] || continue
    if [ ! -r "$entry" ]; then closed=$((closed + 1))
    elif [ -d "$entry" ] && [ ! -w "$entry" ]; then unwritable=$((unwritable + 1))
    fi
  done
  printf "%s\n" "$0 $rights $count $closed $unwritable $path"
done'

# Unlike `stat`, `stat -f` always asks a share's server.
look_at() {
  found=$(timeout -s KILL "$patience" sh -c 'stat -L -c "%f %u %g %t %T" "$0" && stat -f -c "%a %S" "$0"' "$1" 2>&1)
  case $?:$found in
    0:*) found=$(lines "$found" | tr '\n' ' ') ;;
    124:* | 137:*) found='hangs ' ;;
    *'No such file'*) found='missing ' ;;
    *'Permission denied'*) found='denied ' ;;
    *'Host is down'*) found='hangs ' ;;
    *) found='stale ' ;;
  esac
  lines "$found$1"
}
look_at_all() {
  for point in $(list_mounts | sed 's/ .*//' | sort -u | head -n 24; all_mounts | sed 's/ .*//' | grep -Fxm 1 -- "$target"); do look_at "$(printf '%b' "$(lines "$point" | sed 's/\\/\\0/g')")" & done
  stat -L -c '%f %u %g %t %T 0 0 %n' "$top"/dev/dri/[cr]* "$top"/dev/ttyUSB* "$top"/dev/ttyACM* "$top"/dev/video* "$top"/dev/apex* \
    "$top"/dev/serial/by-*/* "$top"/dev/bus/usb/*/* "$top"/dev/nvidia[0-9c]* | head -n 80
  wait
}
# Prints "UID runs NAMESPACE NAME" of a process, and "UID STATE NAMESPACE PATH" if it has less than the system, as in a
# sandbox of systemd. The input is "UID PROC" of each process. One with a root of its own, as in Docker, has other paths.
sandbox_script='while read -r uid proc; do
  [ "$proc/root/etc/passwd" -ef "$0/etc/passwd" ] && space=$(readlink "$proc/ns/mnt") && read -r name <"$proc/comm" || continue
  printf "%s\n" "$uid runs $space $name"
  for path; do
    if [ -e "$path" ] && [ ! -e "$proc/root$path" ]; then state=hidden
    elif [ -w "$path" ] && [ ! -w "$proc/root$path" ]; then state=read-only
    else continue
    fi
    # A process that has just ended has no paths at all.
    [ ! -e "$proc/root/" ] || printf "%s\n" "$uid $state $space $path"
  done
done'
list_sandboxed() {
  grep -H '^Uid:' "$top"/proc/[0-9]*/status | tr '\t' ' ' | sed -En 's|^(.*)/status:Uid: [0-9]+ ([1-9][0-9]*) .*|\2 \1|p' | head -n 60 |
    timeout -s KILL "$patience" sh -c "$sandbox_script" "$top" "$@" | sort -u
}
# For root and the users of running processes. The input is what `look_at_all` has printed.
list_rights() {
  set --
  while IFS= read -r line; do
    case $line in [0-9a-f]*' '[0-9]*' /'*) set -- "$@" "/${line#* /}" ;; esac
  done
  [ $# -gt 0 ] || return 0
  for uid in $({ lines "0 $tester"; lines "$processes" | sed 's/ .*//' | sort -urn | head -n 12; } | tr ' ' '\n' | sort -u); do
    as_user "$uid" "$rights_script" "$uid" "$@" &
  done
  list_sandboxed "$@" &
  wait
}
report_hardware() {
  section hardware 30000 "$(grep -HE '^(DRIVER|PCI_ID|PRODUCT)=' "$top"/sys/bus/pci/devices/*/uevent "$top"/sys/bus/usb/devices/*/uevent |
    sed 's|.*/sys/bus/\([a-z]*\)/devices/\([^/]*\)/uevent:|\1 \2 |' | head -n 600)"
  section device-files 8000 "$(for link in "$top"/sys/class/drm/renderD* "$top"/sys/class/tty/tty[UA][SC][BM]* "$top"/sys/class/video4linux/* "$top"/sys/class/apex/*; do
    [ ! -L "$link" ] || readlink "$link"
  done | head -n 40)"
}

attachments() {
  has timeout || return
  accounts=$(sed -En 's/^([^: ]+):[^:]*:([0-9]+):([0-9]+):.*/\1 \2 \3/p' "$top/etc/passwd" | head -n 300)
  processes=$(list_processes)
  files=$(look_at_all)
  section accounts 20000 "$accounts"
  section groups 20000 "$(sed -En 's/^([^: ]+):[^:]*:([0-9]+):/\1 \2 /p' "$top/etc/group" | head -n 300)"
  section processes 40000 "$processes"
  section sockets 20000 "$(cat "$top/proc/net/tcp" "$top/proc/net/tcp6" |
    sed -En 's/^ *[0-9]+: ([0-9A-F:]+) [0-9A-F:]+ 0A [^ ]+ [^ ]+ [^ ]+ +([0-9]+) .*/\2 \1/p' | sort -u | head -n 300)"
  section mounts 30000 "$(list_mounts)"
  section fstab 10000 "$(list_fstab)"
  section files 30000 "$files"
  report_hardware
  section rights 100000 "$(lines "$files" | list_rights)"
}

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

report_file_systems() {
  set --
  seen=' '
  # Only local types, because a share whose server is gone would never answer.
  while read -r device mount type options rest; do
    case $type:$mount in
      *:/var/lib/docker/* | *:/var/lib/kubelet/*) continue ;;
      tmpfs:/tmp | tmpfs:/run | tmpfs:/var/log | overlay:/) device=$mount ;;
      ext[234]:* | xfs:* | btrfs:* | zfs:* | f2fs:* | vfat:* | bcachefs:*) ;;
      *) continue ;;
    esac
    case $options in rw*) ;; *) continue ;; esac
    case $seen in *" $device "*) continue ;; esac
    seen="$seen$device "
    [ $# -ge 50 ] || set -- "$@" "$(printf '%b' "$mount")"
  done <"$top/proc/mounts"
  [ $# -gt 0 ] || return
  ask stat -f -c '%S %b %a %c %d %n' "$@"
  section file-systems 16000 "$out"
}
report_cloud_init() {
  if [ -r "$top/run/cloud-init/result.json" ]; then
    section cloud-init-result 30000 "$(cat "$top/run/cloud-init/result.json")"
  elif [ -e "$top/run/cloud-init/status.json" ]; then fact cloud-init running
  elif ! has cloud-init; then fact cloud-init absent
  elif [ -e "$top/run/cloud-init/disabled" ] || [ -e "$top/etc/cloud/cloud-init.disabled" ]; then fact cloud-init disabled
  fi
}
report_failed_services() {
  if [ -d "$top/run/systemd/system" ]; then
    ask systemctl list-units --type=service --state=failed,auto-restart --plain --no-legend --full || return
    units=$(unit_names | head -n 30)
    out=
    [ -z "$units" ] || ask systemctl show -p Id,Result,ExecMainCode,ExecMainStatus -- $units || return
    section failed-units 16000 "$out"
  elif has rc-status; then
    ask rc-status --nocolor || mentions crashed && section openrc 60000 "$(lines "$out" | tr -s ' ')"
  fi
  if docker_runs; then
    ask docker ps -f status=restarting --format '{{.Names}} {{.Status}}' && section restarting 8000 "$out"
  fi
  section errors 40000 "$(recent_errors)"
}
report_inside() {
  ask ip -o link show && section links 60000 "$(lines "$out" | tr -s ' ')"
  report_network
  [ ! -r "$top/proc/net/tcp" ] || section ports 60000 "$(listening_sockets)"
  section memory 200 "$(grep -E '^Mem(Total|Available):' "$top/proc/meminfo")"
  report_cloud_init
  report_file_systems
  report_failed_services
  report_failed_containers
}
inspect() {
  web=
  allow 9
  ! find_nameservers || section nameservers 1000 "$nameservers"
  # The results wait in the pipe, so no temporary file is needed: the disk may be full.
  probe_all | {
    report_inside </dev/null
    section probes 4000 "$(cat)"
  }
  attachments
}

age() { echo $(($(now) - $(stat -c %Y "$1" || now))); }

# detach UNIT ARGUMENTS...: runs this script in the background, with $run as its directory.
detach() {
  mkdir -p "${run%/*}" || return
  # Only one caller can create the directory, so nothing is started twice.
  mkdir -m 700 "$run" || { [ -d "$run" ]; return; }
  script_text >"$run/script" || { rm -rf "$run"; return 1; }
  unit=steward-update-$1
  shift
  set -- /bin/sh "$run/script" "$@"
  # As a child of the guest agent, it would be killed when the agent's package is updated.
  if [ -d "$top/run/systemd/system" ] && ask systemd-run --unit="$unit" -p KillMode=process "$@"; then :
  elif has setsid; then setsid "$@" >/dev/null &
  else nohup "$@" >/dev/null &
  fi
}
is_old() { [ "$(age "$1")" -ge 2592000 ]; }
start() {
  [ -d "$run" ] || for old in "$home"/????????????????; do ! is_old "$old" || rm -rf "$old"; done
  detach "$id" install "$id" "$wanted"
}
begin_job() {
  mkdir "$run/claimed" || return
  echo $$ >"$run/pid"
  exec >>"$run/log"
  cd /
  result=failed
}
end_job() {
  tail -c 1000000 "$run/log" >"$run/log.new" && mv "$run/log.new" "$run/log"
  # A snapshot or a hard stop may follow at once. "sync" alone would also wait for every other disk of a node.
  sync -f "$run"
  mv "$run/result.new" "$run/result"
}

# The changes of an earlier installation with this digest that has begun, and has not succeeded.
unfinished_plan() {
  for saved in "$home"/????????????????/plan; do
    plan=$(cat "$saved") && [ "$(digest)" = "$wanted" ] && lines "$plan" && return
  done
}
# Without the installed version, which apt also shows for a new package once that is half unpacked.
targets() { lines "$1" | sed 's/^\(Inst [^ ]*\) \[[^]]*\]/\1/; /^$/d'; }
is_counted() {
  [ -n "$unfinished" ] || { [ "$(digest)" = "$wanted" ]; return; }
  targets "$unfinished" >"$run/counted" && ! targets "$plan" | grep -qvxFf "$run/counted"
}
make_ready() {
  case ${unfinished:+$manager} in
    apt)
      # This fails if a dependency has not been unpacked yet, which -f then installs.
      dpkg --force-confdef --force-confold --configure -a 2>&1
      apt_upgrade="-f $apt_upgrade"
      allow 300
      ;;
    # rpm may have been stopped with both versions of a package installed.
    dnf) ask dnf -C check --duplicates ;;
    *) "${manager}_ready" ;;
  esac
}
save_plan() { lines "$plan" >"$run/plan" && sync -f "$run"; }

# Sets $result. Fails if it met another process's lock, and may be repeated then.
try_install() {
  allow 300
  logged=$(wc -c <"$run/log")
  if ! make_ready || ! "${manager}_plan"; then
    is_locked && return 1
    lines "$out"
    result=failed
  elif ! is_counted; then
    echo 'The waiting updates are no longer the ones that were counted.'
    result=${tried:-changed}
  elif save_plan; "${manager}_install" 2>&1; then
    result=succeeded
    rm -f "$home"/????????????????/plan
  else
    # From here on, something may have been installed.
    tried=failed
    result=failed
    out=$(tail -c "+$((logged + 1))" "$run/log" | tail -n 8)
    ! is_locked
  fi
}
install_now() {
  begin_job || return
  unfinished=$(unfinished_plan)
  tried=
  wait_until=$(($(now) + 600))
  if find_manager && ! try_install; then
    echo 'Waiting for another process that holds the lock of the package manager.'
    lines "$out"
    patiently "$wait_until" try_install || result=locked
  fi
  allow 120
  {
    fact state "$result"
    fact manager "$manager"
    ! "${manager}_plan" || section plan 350000 "$plan"
    report_reboot
  } >"$run/result.new"
  end_job
}

is_running() {
  if [ -s "$run/pid" ]; then tr '\0' ' ' <"/proc/$(cat "$run/pid")/cmdline" | grep -q "$job"
  else [ "$(age "$run")" -lt 120 ]; fi
}
state() {
  # The process is looked for first, because it may end between the two checks.
  if [ ! -d "$run" ]; then fact state none
  elif is_running && [ ! -e "$run/result" ]; then fact state running
  elif [ -e "$run/result" ]; then head -c 400000 "$run/result"
  else fact state cut-off
  fi
  section log 17000 "$(tail -c 16000 "$run/log")"
}

is_hex() { case $1 in *[!0-9a-f]*) false ;; *) [ ${#1} -eq "$2" ] ;; esac; }
is_target() {
  case $1 in *[!A-Za-z0-9.:-]*) return 1 ;; esac
  lines "$1" | grep -Eqx '[A-Za-z0-9][A-Za-z0-9.-]{0,252}:[1-9][0-9]{0,4}' && [ "${1#*:}" -le 65535 ]
}
is_project() { case $1 in '' | [_-]* | *[!a-z0-9_-]*) false ;; *) [ ${#1} -le 100 ] ;; esac; }
is_service() { case $1 in '' | [.-]* | *[!A-Za-z0-9_.-]*) false ;; *) [ ${#1} -le 100 ] ;; esac; }
is_action() { case $1 in pull | up | revert | clean) is_hex "$id" 16 && choose_action "$1" ;; *) false ;; esac; }
verb=${1-}
id=${2-}
wanted=${3-}
run=$home/$id
job="install $id"
case $verb:$# in
  count:1 | health:1 | attachments:1 | apps:1 | apps-count:1) ;;
  access:3) tester=$2 target=$3 && lines "$tester$target" | grep -Eqx '[0-9]{1,10}/.+' ;;
  inspect:1) internet= ;;
  inspect:2) internet=$2 && is_target "$internet" ;;
  state:2) is_hex "$id" 16 ;;
  start:3 | install:3) is_hex "$id" 16 && is_hex "$wanted" 64 ;;
  app:2) project=$2 && is_project "$2" ;;
  app-restart:3) project=$2 && is_project "$2" && is_service "$3" ;;
  app-state:3) is_action "$3" ;;
  app-start:4 | app-run:4) project=$3 && is_project "$3" && is_action "$4" ;;
  *) false ;;
esac || {
  echo 'Usage: count | health | inspect [HOST:PORT] | attachments | access UID PATH | start ID DIGEST | state ID |'
  echo '  apps | apps-count | app PROJECT | app-restart PROJECT SERVICE | app-start ID PROJECT ACTION | app-state ID ACTION'
  exit 2
}
unwritable() { echo "The update could not be started, because $home cannot be written. Is the disk full?"; exit 1; }
counts=
allow 30
case $verb in
  install) install_now; exit 0 ;;
  app-run) run_action; exit 0 ;;
  start) start || unwritable; verb=state ;;
  app-start) start_action || unwritable; verb=app-state ;;
  app-restart) restart_service "$3"; verb=app ;;
  apps-count) counts=yes verb=apps ;;
esac
fact steward "$verb"
case $verb in app-state) action_state ;; *) "$verb" ;; esac
fact end
STEWARD_SCRIPT
}
eval "$(script_text)"; exit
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

# Steward only uses a command that has the version that it expects.
show_versions() {
  cat <<'STEWARD_VERSIONS'
guest-unlock 1
container-unmount 1
lock-holders 1
path-types 1
service-state 1
guest-config-move 1
service-log 1
service-restart 1
pvecm-status 1
pvecm-nodes 1
corosync-links 1
pvecm-expected 1
pvecm-delnode 1
pvecm-updatecerts 1
qdevice-setup 1
qdevice-remove 1
ghost-list 1
ghost-remove 1
ha-maintenance 1
ghost-keys 1
ghost-keys-remove 1
corosync-read 1
corosync-replace 1
corosync-replace-local 1
interfaces-read 1
interfaces-append 1
interfaces-hold 1
interfaces-keep 1
interfaces-return 1
interfaces-held 1
host-key 1
known-host-key 1
time-sources 1
time-state 1
apt-sources 1
apt-sources-read 1
apt-sources-replace 1
packages-preview 1
packages-upgrade 1
packages-state 1
guest-inspection-enabled 1
guest-inspection-run 1
guest-inspection-attachments 1
guest-tests-enabled 1
guest-tests-run 1
guest-applications-enabled 1
guest-applications-list 1
guest-applications-count 1
guest-applications-health 1
guest-applications-start 1
guest-applications-state 1
guest-applications-restart 1
node-attachments 1
guest-updates-enabled 1
guest-updates-count 1
guest-updates-health 1
guest-updates-start 1
guest-updates-state 1
snippet-read 1
snippet-write 1
snippet-remove 1
zfs-snapshots 1
space-report 1
zfs-datasets 1
zfs-damage 1
zfs-scrub 1
container-trim 1
thin-pool-grow 1
packages-clean 1
node-files 1
temperatures 1
dispatcher-digest 1
command-versions 1
STEWARD_VERSIONS
}

# Only the units above give this file words; sshd starts it without any.
if [ "${1-}" = return-network ]; then
  asked='interfaces return'
  return_network
fi
if [ "${1-}" = upgrade ]; then
  asked="packages upgrade $2"
  upgrade_now "$2"
fi
[ -n "$asked" ] || refuse 'there is no shell here'
[ ${#asked} -le 400 ] || refuse 'too long'
case $asked in *[!A-Za-z0-9\ ./:@=_-]*) refuse 'a character that no command needs' ;; esac
# Split at blanks, nothing else: no quotes, no patterns (set -f), no evaluation.
# shellcheck disable=SC2086
set -- $asked
[ "$*" = "$asked" ] || refuse 'blanks that do not part two words'
count=$#

case $asked in
  'qm unlock '*) words 3 && vmid "$3" && run 30 qm unlock "$3" ;;
  'pct unlock '*) words 3 && vmid "$3" && run 30 pct unlock "$3" ;;
  'pct unmount '*) words 3 && vmid "$3" && run 60 pct unmount "$3" ;;
  'lock-holders '*) words 2 && lock_file "$2" && lock_holders "$2" ;;
  'path-types '*) words 2 && bytes "$2" && show_path_types "$2" ;;
  'guest-config move '*) words 6 && kind "$3" && vmid "$4" && node "$5" && node "$6" && move_config "$3" "$4" "$5" "$6" ;;
  'zfs list -H -t snapshot -o name -s creation '*) words 10 && dataset "${10}" && run 20 zfs list -H -t snapshot -o name -s creation "${10}" ;;
  'zpool scrub '*) words 3 && zfs_pool "$3" && run 120 zpool scrub "$3" ;;
  'zpool status -v '*) words 4 && zfs_pool "$4" && run 20 zpool status -v "$4" ;;
  'datasets list '*) words 3 && zfs_name "$3" && list_datasets filesystem,volume "$3" ;;
  'datasets with-snapshots '*) words 3 && zfs_name "$3" && list_datasets filesystem,volume,snapshot "$3" ;;
  'space thin') run 30 lvs --noheadings --units b --nosuffix -o lv_full_name,lv_size,data_percent ;;
  'space zfs') run 30 zfs list -Hp -t filesystem,volume,snapshot -o name,used,usedbysnapshots,usedbyrefreservation ;;
  'space root') measure_root ;;
  'pct fstrim '*) words 3 && vmid "$3" && run_with_receipt 1800 "trim-$3" pct fstrim "$3" ;;
  'apt-get clean') run_with_receipt 60 clean apt-get clean ;;
  'thin-pool grow-data '*) words 4 && pool "$3" && mebibytes "$4" && grow_pool --size "$3" "$4" ;;
  'thin-pool grow-metadata '*) words 4 && pool "$3" && mebibytes "$4" && grow_pool --poolmetadatasize "$3" "$4" ;;
  'systemctl is-active '*) words 3 && service "$3" && run 20 systemctl is-active "$3" ;;
  'systemctl restart '*) words 3 && service "$3" && run 120 systemctl restart "$3" ;;
  'journalctl --no-pager -n 50 -u '*) words 6 && service "$6" && run 20 journalctl --no-pager -n 50 -u "$6" ;;
  'corosync-cfgtool -n') run 20 corosync-cfgtool -n ;;
  'pvecm status') run 20 pvecm status ;;
  'pvecm nodes') run 20 pvecm nodes ;;
  'pvecm expected '*) words 3 && votes "$3" && run 20 pvecm expected "$3" ;;
  'pvecm delnode '*) words 3 && node "$3" && run 60 pvecm delnode "$3" ;;
  'ha-manager crm-command node-maintenance enable '*) words 5 && node "$5" && run 60 ha-manager crm-command node-maintenance enable "$5" ;;
  'ha-manager crm-command node-maintenance disable '*) words 5 && node "$5" && run 60 ha-manager crm-command node-maintenance disable "$5" ;;
  'pvecm updatecerts') run 60 pvecm updatecerts ;;
  'pvecm updatecerts --unmerge-known-hosts') run 60 pvecm updatecerts --unmerge-known-hosts ;;
  'pvecm qdevice setup '*) words 4 && address "$4" && run 180 pvecm qdevice setup "$4" ;;
  'pvecm qdevice remove') run 180 pvecm qdevice remove ;;
  'node-folder list '*) words 3 && node "$3" && show_folder "$3" ;;
  'node-folder remove '*) words 4 && node "$3" && sha256 "$4" && remove_folder "$3" "$4" ;;
  'node-keys list '*) words 3 && node "$3" && list_keys "$3" ;;
  'node-keys remove '*) words 3 && node "$3" && remove_keys "$3" ;;
  'cat /etc/pve/corosync.conf') run 20 cat "$root/etc/pve/corosync.conf" ;;
  'corosync-conf replace '*) words 4 && sha256 "$3" && bytes "$4" && replace_corosync "$3" "$4" ;;
  'cat /etc/corosync/corosync.conf') run 20 cat "$root/etc/corosync/corosync.conf" ;;
  'corosync-conf replace-local '*) words 4 && sha256_or_none "$3" && bytes "$4" && replace_local_corosync "$3" "$4" ;;
  'cat /etc/network/interfaces') run 20 cat "$root/etc/network/interfaces" ;;
  'interfaces append '*) words 4 && sha256 "$3" && bytes "$4" && append_interfaces "$3" "$4" ;;
  'interfaces hold '*) words 4 && sha256 "$3" && timeout_seconds "$4" && hold_interfaces "$3" "$4" ;;
  'interfaces keep '*) words 3 && sha256 "$3" && keep_interfaces "$3" ;;
  'interfaces return '*) words 3 && sha256 "$3" && return_interfaces "$3" ;;
  'interfaces held') show_held ;;
  'ssh-keygen -lf '*) words 3 && key_file "$3" && run 20 ssh-keygen -lf "$root$3" ;;
  'chronyc -n tracking') run 20 chronyc -n tracking ;;
  'timedatectl show') run 20 timedatectl show ;;
  'apt-sources') run 20 grep -rs . "$root/etc/apt" '--include=*.list' '--include=*.sources' ;;
  'apt-sources read '*) words 3 && apt_file "$3" && run 20 cat "$root$3" ;;
  'apt-sources replace '*) words 5 && apt_file "$3" && sha256_or_none "$4" && bytes "$5" && replace_sources "$3" "$4" "$5" ;;
  'packages preview') preview_packages ;;
  'packages upgrade '*) words 3 && sha256 "$3" && upgrade_packages "$3" ;;
  'packages state') show_upgrade ;;
  'guest-updates enabled') show_switch "$guest_updates_flag" ;;
  'guest-updates count '*) words 3 && vmid "$3" && in_guest 260 "$3" count ;;
  'guest-updates health '*) words 3 && vmid "$3" && in_guest 60 "$3" health ;;
  'guest-updates start '*) words 5 && vmid "$3" && update_id "$4" && sha256 "$5" && in_guest 60 "$3" start "$4" "$5" ;;
  'guest-updates state '*) words 4 && vmid "$3" && update_id "$4" && in_guest 60 "$3" state "$4" ;;
  'guest-inspection enabled') show_switch "$guest_inspection_flag" ;;
  'guest-inspection run '*) words 4 && vmid "$3" && target_or_none "$4" && inspect_guest "$3" "$4" ;;
  'guest-inspection attachments '*) words 3 && vmid "$3" && in_guest 45 "$3" attachments ;;
  'guest-tests enabled') show_switch "$guest_tests_flag" ;;
  'guest-tests run '*) words 5 && vmid "$3" && user_id "$4" && attachment_key "$5" && test_access "$3" "$4" "$5" ;;
  'guest-applications enabled') show_switch "$guest_applications_flag" ;;
  'guest-applications list '*) words 3 && vmid "$3" && in_guest 120 "$3" apps ;;
  'guest-applications count '*) words 3 && vmid "$3" && in_guest 260 "$3" apps-count ;;
  'guest-applications health '*) words 4 && vmid "$3" && project "$4" && in_guest 60 "$3" app "$4" ;;
  'guest-applications start '*) words 6 && vmid "$3" && update_id "$4" && project "$5" && update_action "$6" && in_guest 60 "$3" app-start "$4" "$5" "$6" ;;
  'guest-applications state '*) words 5 && vmid "$3" && update_id "$4" && update_action "$5" && in_guest 60 "$3" app-state "$4" "$5" ;;
  'guest-applications restart '*) words 5 && vmid "$3" && project "$4" && compose_service "$5" && in_guest 120 "$3" app-restart "$4" "$5" ;;
  'attachments '*) words 2 && bytes "$2" && show_attachments "$2" ;;
  'snippet read '*) words 4 && storage "$3" && snippet "$4" && read_snippet "$3" "$4" ;;
  'snippet write '*) words 6 && storage "$3" && snippet "$4" && sha256_or_none "$5" && bytes "$6" && write_snippet "$3" "$4" "$5" "$6" ;;
  'snippet remove '*) words 5 && storage "$3" && snippet "$4" && sha256 "$5" && remove_snippet "$3" "$4" "$5" ;;
  'node-files') show_node_files ;;
  'temperatures') show_temperatures ;;
  'command-versions') show_versions ;;
  'sha256sum /usr/local/sbin/steward-dispatch') run 20 sha256sum "$root/usr/local/sbin/steward-dispatch" ;;
  *) refuse 'this command is not on the list' ;;
esac
