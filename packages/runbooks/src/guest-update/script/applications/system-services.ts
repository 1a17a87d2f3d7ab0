import { shortName, type Frame } from '../frame.ts'
import type { DockerContainer, DockerInventory } from '../../../reader/application-reports.ts'

/** What Debian, Ubuntu, Fedora and Alpine run by themselves, and Docker. Their ports and children are judged below. */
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

const isUsual = (name: string): boolean => usual.has(name.replace(/@.*/, '')) || usualFamilies.test(name)

/** These start what users tell them to, such as tmux or rootless containers, and it stays in their control group. */
const startsOthers =
  /^(?:(?:ana)?cron(?:d|ie)?|atd|sshd?|dropbear|user|local|ifup|networking|qemu-guest-agent|cloud-.*|tiny-cloud.*|.*getty)(?:[@.].*)?$/

/** The kernel keeps 15 characters of a name. An idle shell has no data, and what it starts is a process of its own. */
const usualProgram =
  /^(?:init|systemd|\(sd-\w+\)|(?:ba|da|a|z|fi)?sh|sleep|timeout|sudo|su|login|a?getty|CRON|sshd-(?:session|auth)|(?:ssh|gpg)-agent|qemu-ga|dockerd|docker-proxy|containerd-shim|dbus-(?:daemon|broker-lau)|supervise-daemo|udhcpc|udevd|syslogd)$/

const withoutSuffix = (unit: string): string => shortName(unit.replace(/^openrc\.|\.service$/, ''))

/** What runs outside the added services, and is no part of the system. */
function strayPrograms(lines: readonly string[], services: readonly string[]): string[] {
  return lines.filter(Boolean).flatMap((line) => {
    const [, group = '', name = line] = /^\/(\S*) (.*)$/.exec(line) ?? []
    const unit = withoutSuffix(group)
    const isPartOfService = services.includes(unit) || (isUsual(unit) && !startsOthers.test(unit))
    return isPartOfService || isUsual(name) || usualProgram.test(name) ? [] : shortName(name)
  })
}

/** SSH, rpcbind and systemd-resolved's LLMNR. */
const usualPorts = [22, 111, 5355]
/** NFS's helpers listen on ports that the kernel picks. */
const firstRandomPort = 32_768
/** Mail and databases. Others hand their data in there, also while the application that publishes the port is broken. */
const dataPorts = [25, 465, 587, 143, 993, 1433, 1521, 3306, 5432, 6379, 27_017]

const isLoopback = (hex: string): boolean => /^(?:0{16}FFFF0000)?[0-9A-F]{6}7F$|^0{24}01000000$/.test(hex)

const publicPorts = (sockets: readonly string[]): number[] =>
  sockets.flatMap((socket) => {
    const [, address, port = ''] = /^([0-9A-F]+):([0-9A-F]{4})$/.exec(socket) ?? []
    return address === undefined || isLoopback(address) ? [] : Number.parseInt(port, 16)
  })

const sorted = (names: readonly string[]): string[] => [...new Set(names)].toSorted().slice(0, 300)

/** What may keep data beside Docker's containers. A list is null if the guest could not report it. */
export function readOtherWork(
  frame: Frame,
  containers: readonly DockerContainer[],
): Pick<DockerInventory, 'otherServices' | 'otherProcesses'> {
  const [units, processes, sockets] = ['services', 'processes', 'ports'].map((name) => frame.section(name))
  const added = units
    ?.filter(Boolean)
    .map(withoutSuffix)
    .filter((name) => !isUsual(name))
  if (!added || !processes?.some(Boolean) || !sockets)
    return { otherServices: added ? sorted(added) : null, otherProcesses: null }
  const programs = strayPrograms(processes, added)
  const published = containers.flatMap(({ ports }) => ports.flatMap((it) => (it.isLoopback ? [] : it.port)))
  // Beside an added service or program, a further port says nothing new.
  const isUnexplained = (port: number): boolean =>
    added.length + programs.length === 0 && port < firstRandomPort && ![...usualPorts, ...published].includes(port)
  const ports = [...publicPorts(sockets), ...published].filter((it) => dataPorts.includes(it) || isUnexplained(it))
  return { otherServices: sorted([...added, ...ports.map((port) => `TCP ${port}`)]), otherProcesses: sorted(programs) }
}
