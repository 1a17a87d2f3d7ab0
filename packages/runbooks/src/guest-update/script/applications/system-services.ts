import { shortName } from '../frame.ts'

/** What Debian, Ubuntu, Fedora and Alpine run by themselves, and Docker. None of these keeps a user's data. */
const usual = new Set(
  `abrt-journal-core abrt-oops abrt-xorg abrtd accounts-daemon acpid alsa-state anacron atd auditd avahi-daemon bluetooth
  bootmisc cgroups chrony chronyd console-getty containerd cron crond cronie dbus dbus-broker devfs dhclient dhcpcd dmesg
  dm-event docker dropbear fail2ban firewalld fsck fwupd getty gssproxy haveged hostname hwclock hwdrivers ip6tables
  iptables irqbalance iscsid killprocs klogd loadkmap local localmount lvm lvm2-lvmetad lxcfs machine-id mcelog mdev
  mdmonitor ModemManager modules mount-ro mtab multipathd netmount networkd-dispatcher networking NetworkManager nfsdcld
  nftables nscd ntp ntpd ntpsec openntpd packagekit passim pcscd polkit postfix procfs qemu-guest-agent rngd rng-tools
  rng-tools-debian root rpc-gssd rpc-statd rpcbind rsyslog rtkit-daemon savecache seedrng serial-getty smartd
  smartmontools snap.docker.dockerd snapd ssh sshd sssd sssd-kcm swap sysctl sysfs syslog syslog-ng thermald tuned udev
  udisks2 unattended-upgrades upower urandom user uuidd wpa_supplicant container-getty ifup exim4`.split(/\s+/),
)
const usualFamilies = /^(?:systemd-|cloud-|dbus-:|udev-|tiny-cloud|steward-update-|a?getty\.)/

/** The running services that someone has added. */
export function otherServicesOf(lines: readonly string[] | undefined): string[] | null {
  const names = lines?.filter(Boolean).map((line) => shortName(line.replace(/\.service$/, '')))
  const added = names?.filter((name) => !usual.has(name.replace(/@.*/, '')) && !usualFamilies.test(name))
  return added ? [...new Set(added)].toSorted().slice(0, 300) : null
}
