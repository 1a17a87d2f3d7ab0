import { groupRawLxcSettings, withoutSecretSettings } from '@steward/pve-format'

/** Only settings that can keep a guest from starting. Names, notes, keys and free text are left out. */
const relevant =
  /^(?:arch|ostype|unprivileged|features|lock|cores|sockets|cpu|kvm|numa|memory|balloon|swap|hugepages|bios|machine|vga|boot|scsihw|rootfs|hookscript|(?:mp|dev|net|scsi|sata|ide|virtio|efidisk|tpmstate|hostpci|usb|serial)\d+|lxc\.(?:idmap|mount\.\w+|cgroup2?\..+|apparmor\.profile|cap\.\w+))$/

/** The settings of a guest for a forum post, one per line. */
export function reportedSettings({ lxc, ...config }: Readonly<Record<string, unknown>>): string[] {
  const plain = Object.fromEntries(Object.entries(config).map(([key, value]) => [key, String(value)]))
  return Object.entries(withoutSecretSettings({ ...plain, ...groupRawLxcSettings(Array.isArray(lxc) ? lxc : []) }))
    .filter(([key]) => relevant.test(key))
    .toSorted(([a], [b]) => a.localeCompare(b))
    .flatMap(([key, lines]) => lines.split('\n').map((line) => `${key}: ${line}`))
}
