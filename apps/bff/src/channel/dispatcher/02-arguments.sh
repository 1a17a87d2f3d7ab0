#: One validator for each type of argument.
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

