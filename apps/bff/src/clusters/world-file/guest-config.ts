import { parseProperty, parseVolume, printProperty, printVolume, type ConfigValues } from '@steward/pve-format'
import type { Anonymizer } from './anonymizer.ts'
import { isPveKeyword } from './pve-keywords.ts'

type Write = (text: string, names: Anonymizer) => string | null

/** A placeholder SSH key with the length of a real one, so that it is accepted. */
const madeUpKey = (count: string) =>
  `ssh-ed25519 ${Buffer.from(`\0\0\0\u000bssh-ed25519\0\0\0 ${count.padEnd(32, '.')}`, 'latin1').toString('base64')} ${count}`

const keywords: Write = (text) => (isPveKeyword(text) ? text : null)
const volume: Write = (text, names) => anonymizeVolume(text, names)
const constant =
  (value: string): Write =>
  () =>
    value
const list =
  (write: Write): Write =>
  (text, names) =>
    text
      .split(/([\s,;]+)/)
      .map((segment, index) => (index % 2 === 1 || segment === '' ? segment : (write(segment, names) ?? '')))
      .join('')
const place: Write = (text, names) => names.address(text) ?? (isPveKeyword(text) ? text : names.name('domain', text))

/** Options that contain the owner's own data. Values of other options are kept if they are PVE's own words. */
const options: Readonly<Record<string, Write>> = {
  file: volume,
  volume,
  hwaddr: keywords,
  macaddr: keywords,
  bridge: (text, names) => names.name('interface', text),
  ip: place,
  ip6: place,
  gw: place,
  gw6: place,
  // The name of the interface inside a container.
  name: (text) => (/^eth\d{1,2}$/.test(text) ? text : 'eth0'),
  mp: (text, names) => names.name('folder', text),
  path: (text, names) => (/^\/dev\/dri\/(card|renderD)\d+$/.test(text) ? text : names.name('folder', text)),
  mapping: (text, names) => names.name('mapping', text),
  dirid: (text, names) => names.name('mapping', text),
  user: volume,
  meta: volume,
  vendor: volume,
  network: volume,
}
const macAddress = /^([0-9a-f]{2}:){5}[0-9a-f]{2}$/i

/**
 * For example `local-lvm:vm-100-disk-0,discard=on,serial=…`: unknown options are left out, and the rest keeps its
 * order.
 */
function property(text: string, names: Anonymizer, first: Write = keywords): string | null {
  const parsed = parseProperty(text)
  const kept = Object.entries(parsed.options).flatMap(([name, value]) => {
    if (!isPveKeyword(name) && !Object.hasOwn(options, name)) return []
    const written = macAddress.test(value) ? names.mac(value) : (options[name] ?? keywords)(value, names)
    return written === null ? [] : [[name, written] as const]
  })
  const head = parsed.first === null ? null : first(parsed.first, names)
  if (parsed.first !== null && head === null) return null
  return printProperty({ first: head, options: Object.fromEntries(kept) })
}
const line =
  (first?: Write): Write =>
  (text, names) =>
    property(text, names, first)

/** By the key's name without its number. Other keys are left out, because they may contain anything. */
const keys: Readonly<Record<string, Write>> = {
  ...Object.fromEntries(
    `acpi agent allow-ksm arch audio autostart balloon bios boot bootdisk cmode console cores cpulimit cpuunits debug efidisk
    features freeze hotplug hugepages ivshmem keephugepages kvm localtime lock machine memory meta numa onboot ostype parallel
    protection reboot rng scsihw shares smp sockets spice_enhancements startup swap tablet tdf template tty unprivileged vcpus
    vga watchdog ciupgrade citype affinity amd-sev net ipconfig smbios-type`
      .split(/\s+/)
      .map((key) => [key, line()]),
  ),
  ...Object.fromEntries(
    ['scsi', 'virtio', 'sata', 'ide', 'efidisk', 'tpmstate', 'unused', 'mp', 'rootfs'].map((key) => [
      key,
      line(volume),
    ]),
  ),
  cpu: line((text) => (isPveKeyword(text) ? text : 'x86-64-v3')),
  hostpci: line((text) => (isPveKeyword(text) ? text : null)),
  usb: line((text) => (isPveKeyword(text) ? text : null)),
  virtiofs: line((text, names) => names.name('mapping', text)),
  dev: line((text, names) => names.name('folder', text)),
  serial: (text) => (text === 'socket' ? text : '/dev/ttyS0'),
  name: (text, names) => names.name('guest', text),
  hostname: (text, names) => names.name('guest', text),
  description: (text, names) => names.name('note', text),
  tags: list((text, names) => names.name('tag', text)),
  nameserver: list(place),
  searchdomain: list((text, names) => names.name('domain', text)),
  ciuser: (text, names) => names.name('login', text),
  cipassword: constant('**********'),
  sshkeys: (text, names) => encodeURIComponent(madeUpKey(names.name('job', `key ${text}`))),
  cicustom: line(),
  vmgenid: (text, names) => names.uuid(text),
  smbios1: (text, names) => `uuid=${names.uuid(/uuid=([^,]*)/.exec(text)?.[1] ?? text)}`,
  hookscript: volume,
  vmstatestorage: (text, names) => names.name('storage', text),
  timezone: (text, names) => (text === 'host' ? text : names.name('timezone', text)),
  // Only two things matter: that there are arguments, and whether they choose the processor.
  args: (text) => (text.includes('-cpu') ? '-cpu host' : '-no-user-config'),
}

/** A guest's configuration without the owner's data. */
export const anonymizeGuestConfig = (values: ConfigValues, names: Anonymizer): Record<string, string> =>
  Object.fromEntries(
    Object.entries(values).flatMap(([key, value]) => {
      const written = anonymizeConfigValue(key, value, names)
      return written === null ? [] : [[key, written] as const]
    }),
  )

export function anonymizeConfigValue(key: string, value: string, names: Anonymizer): string | null {
  const write = Object.hasOwn(keys, key) ? keys[key] : isNumbered(key) ? keys[key.replace(/\d{1,3}$/, '')] : undefined
  return write?.(value, names) ?? null
}
const isNumbered = (key: string) => /^[a-z]+\d{1,3}$/.test(key) && Object.hasOwn(keys, key.replace(/\d{1,3}$/, ''))

const known = /^(iso|img|qcow2|raw|vmdk|ova|ovf|yaml|yml|(tar|vma)(\.(gz|xz|zst|lzo))?)$/
const directories = new Set(['iso', 'vztmpl', 'backup', 'snippets', 'import', 'images', 'vm', 'ct', 'host'])

/** PVE's own volume names show the guest and the type; other names are files that users named. */
export function anonymizeVolume(text: string, names: Anonymizer): string {
  const parsed = parseVolume(text)
  if (parsed === null)
    return text === 'none' || text === 'cdrom' || /^\d+$/.test(text) ? text : names.name('folder', text)
  const segments = parsed.name.split('/').map((segment) => writeSegment(segment, names))
  return printVolume({ storage: names.name('storage', parsed.storage), name: segments.join('/') })
}

function writeSegment(segment: string, names: Anonymizer): string {
  if (directories.has(segment) || /^\d{1,9}$/.test(segment)) return segment
  const [, own, rest = ''] = /^((?:vm|base|basevol|subvol)-\d{1,9}-)(.*)$/.exec(segment) ?? []
  const [, stem = '', extension = ''] =
    /^(.*?)(?:\.((?:tar|vma)\.\w+|\w+))?$/.exec(own === undefined ? segment : rest) ?? []
  const end = known.test(extension) ? `.${extension}` : ''
  if (own === undefined) return `${names.name('file', segment)}${end}`
  if (/^(disk-\d{1,4}|cloudinit)$/.test(stem)) return `${own}${stem}${end}`
  const [, snapshot] = /^state-(.+)$/.exec(stem) ?? []
  return `${own}${snapshot === undefined ? names.name('file', stem) : `state-${names.name('snapshot', snapshot)}`}${end}`
}
