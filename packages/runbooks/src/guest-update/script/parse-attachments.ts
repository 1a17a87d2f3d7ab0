import type {
  AccessTest,
  FileStatus,
  GuestAttachments,
  MountedShare,
  NodeAttachments,
  NodeDevice,
  Sandbox,
} from '@steward/pve-format'
import { oneOf, readFrame, shortName, type Frame } from './frame.ts'

const maxLines = 5000

/** The lines of a section that match. */
const rowsOf = (frame: Frame, section: string, pattern: RegExp): string[][] =>
  (frame.section(section) ?? []).slice(0, maxLines).flatMap((line) => {
    const match = pattern.exec(line)
    return match ? [match.slice(1).map((part: string | undefined) => part ?? '')] : []
  })

/** A name that is not printable UTF-8 stays escaped. */
function decodeBytes(bytes: string): string {
  try {
    const text = decodeURIComponent(bytes.replaceAll(String.raw`\x`, '%'))
    return /\p{C}/u.test(text) ? bytes : text
  } catch {
    return bytes
  }
}

/** The kernel and fstab write a blank as `\040`, and findmnt writes it and each byte of other scripts as `\x20`. */
const unescaped = (text: string): string =>
  text
    .replaceAll(/\\(040|134)/g, (_, octal: string) => String.fromCodePoint(Number.parseInt(octal, 8)))
    .replaceAll(/(?:\\x[2-9a-f][\da-f])+/g, decodeBytes)

const statusPattern = String.raw`missing|denied|hangs|stale|[\da-f]{4} \d{1,10} \d{1,10} [\da-f]{1,8} [\da-f]{1,8} \d{1,20} \d{1,10}`

function parseStatus(text: string): FileStatus {
  const failure = oneOf(['missing', 'denied', 'hangs', 'stale'], text)
  if (failure) return { type: failure }
  const [raw = '', uid, gid, major = '', minor = '', blocks, blockBytes, identity] = text.split(' ')
  return {
    // The first digit is the type of file (inode(7)).
    type: raw.startsWith('4') ? 'directory' : /^[26]/.test(raw) ? 'device' : 'other',
    uid: Number(uid),
    gid: Number(gid),
    mode: Number.parseInt(raw, 16) % 0o1000,
    number: `${Number.parseInt(major, 16)}:${Number.parseInt(minor, 16)}`,
    freeBytes: Number(blocks) * Number(blockBytes),
    ...(identity && { identity }),
    ...(raw.startsWith('6') && { isDisk: true }),
  }
}

const usbIdOf = (product: string): string =>
  product
    .split('/', 2)
    .map((part) => part.padStart(4, '0'))
    .join(':')

function parseHardware(frame: Frame): GuestAttachments['hardware'] {
  const rows = rowsOf(frame, 'hardware', /^(pci|usb) (\S{1,40}) (DRIVER|PCI_ID|PRODUCT)=(\S{1,60})$/)
  const links = frame.section('device-files')?.slice(0, 100) ?? []
  return rows.flatMap(([bus, name = '', key, id = '']) => {
    if (key === 'DRIVER' || (bus === 'usb' && name.includes(':'))) return []
    // A USB device always has the driver `usb`. Its interfaces have the real ones.
    const ofDevice = (other = '') => (bus === 'usb' ? other.startsWith(`${name}:`) : other === name)
    return {
      bus: bus === 'usb' ? 'usb' : 'pci',
      id: bus === 'usb' ? usbIdOf(id) : id.toLowerCase(),
      driver: rows.find(([, other, of]) => of === 'DRIVER' && ofDevice(other))?.[3] ?? null,
      files: links
        .filter((link) => link.includes(`/${name}/`))
        .map((link) => `/dev/${link.includes('/drm/') ? 'dri/' : ''}${link.split('/').at(-1)}`),
    }
  })
}

function parseTest(frame: Frame): AccessTest | null {
  if (!frame.section('test')) return null
  const steps = rowsOf(frame, 'test', /^(read|write|remove|done) (?:ok|failed (.*))$/)
  const errors = steps.flatMap(([step = '', error = '']) => (step === 'done' ? [] : [[step, shortName(error) || null]]))
  return {
    ...Object.fromEntries(errors),
    file: shortName(frame.fact('test-file') ?? ''),
    isFinished: steps.some(([step]) => step === 'done'),
  }
}

/** The dispatcher of 0.20.0 names neither namespaces nor programs. */
function parseSandboxes(frame: Frame): (uid: string, path: string) => Sandbox | null {
  const limits = rowsOf(frame, 'rights', /^(\d{1,9}) (hidden|read-only) (?:(mnt:\S+) )?(\/.*)$/).slice(0, 200)
  const programs = rowsOf(frame, 'rights', /^(\d{1,9}) runs (mnt:\S+) (.{1,64})$/).slice(0, 100)
  return (uid, path) => {
    const own = limits.filter((row) => row[0] === uid && row[3] === path)
    const state = oneOf(['hidden', 'read-only'] as const, own[0]?.[1])
    const namesOf = (isInside: boolean) =>
      programs.flatMap(([user, namespace, name = '']) =>
        user === uid && own.some((row) => row[2] === namespace) === isInside ? name : [],
      )
    return state ? { state, inside: namesOf(true), outside: namesOf(false) } : null
  }
}

const numbersOf = (list: string): number[] => list.split(',').filter(Boolean).map(Number)
/** 127.0.0.0/8 and ::1, as /proc/net has them. */
const loopback = /^(?:0{16}F{4}0{4})?[\dA-F]{6}7F$|^0{24}01000000$/

/** Null if the script has not looked, as an older one does not. */
export function attachmentsIn(frame: Frame): GuestAttachments | null {
  if (!frame.section('mounts') || !frame.section('processes')) return null
  const rows = (section: string, pattern: RegExp) => rowsOf(frame, section, pattern)
  const sandboxOf = parseSandboxes(frame)
  return {
    accounts: rows('accounts', /^(\S{1,64}) (\d{1,9}) (\d{1,9})$/).map(([name = '', uid, gid]) => ({
      name,
      uid: Number(uid),
      gid: Number(gid),
    })),
    groups: rows('groups', /^(\S{1,64}) (\d{1,9}) ?(\S*)$/).map(([name = '', gid, members = '']) => ({
      name,
      gid: Number(gid),
      members: members.split(',').filter(Boolean),
    })),
    processes: rows('processes', /^(\d{1,9}) (\d{1,9}) 0([\d,]*) (.{1,64})$/).map(
      ([uid, gid, groups = '', name = '']) => ({ name, uid: Number(uid), gid: Number(gid), groups: numbersOf(groups) }),
    ),
    sockets: rows('sockets', /^(\d{1,9}) ([\dA-F]{8,32}):([\dA-F]{4})$/).flatMap(([uid, address = '', port = '']) =>
      loopback.test(address) ? [] : { uid: Number(uid), port: Number.parseInt(port, 16) },
    ),
    mounts: rows('mounts', /^(\/\S*) (r[ow],r[ow]) (\S+) (\S+)$/).map(
      ([path = '', flags = '', type = '', source = '']) => ({
        path: unescaped(path).replace(/\/\/deleted$/, ''),
        type,
        source: unescaped(source),
        isReadOnly: flags.includes('ro'),
      }),
    ),
    fstab: rows('fstab', /^(\/\S*?)\/? auto (\S+) (\S+)$/).map(([path = '', type = '', source = '']) => ({
      path: unescaped(path),
      type,
      source: unescaped(source),
    })),
    files: Object.fromEntries(
      rows('files', new RegExp(`^(${statusPattern}) (/.*)$`)).map(([status = '', path]) => [path, parseStatus(status)]),
    ),
    rights: rows('rights', /^(\d{1,9}) ([e-]r?w?) (\d{1,9}) (\d{1,2}) (\d{1,2}) (\/.*)$/).map(
      ([uid = '', bits = '', entries, closed, unwritable, path = '']) => ({
        uid: Number(uid),
        path,
        isReachable: bits.startsWith('e'),
        canRead: bits.includes('r'),
        canWrite: bits.includes('w'),
        entries: Number(entries),
        closedEntries: Number(closed),
        unwritableDirectories: Number(unwritable),
        sandbox: sandboxOf(uid, path),
      }),
    ),
    hardware: parseHardware(frame),
    test: parseTest(frame),
  }
}

/** The report of the verbs `attachments` and `access`; null if it is unreadable. */
export function parseGuestAttachments(output: string): GuestAttachments | null {
  const frame = readFrame(output, 'attachments') ?? readFrame(output, 'access')
  return frame && attachmentsIn(frame)
}

/** The report of `sharesScript`; null if it is unreadable. */
export function parseMountedShares(output: string): MountedShare[] | null {
  const frame = readFrame(output, 'shares')
  const rows = frame && rowsOf(frame, 'shares', /^(\/\S*) (?:(\d{1,10})|-)$/)
  return rows?.map(([path = '', uid]) => ({ path: unescaped(path), uid: uid ? Number(uid) : null })) ?? null
}

/** From `udevadm info --export-db`, where each device begins with `P:`. */
function parseDevices(frame: Frame): NodeDevice[] {
  const devices: NodeDevice[] = []
  for (const [key, value = ''] of rowsOf(frame, 'devices', /^([PNSE]): (?:PRODUCT=)?(.+)$/)) {
    const last = devices.at(-1)
    if (key === 'P') devices.push({ sysPath: value, path: null, links: [], usbId: null })
    else if (!last) continue
    else if (key === 'N') last.path = `/dev/${value}`
    else if (key === 'S') last.links.push(`/dev/${value}`)
    else if (last.path?.startsWith('/dev/bus/usb/')) last.usbId = usbIdOf(value)
  }
  return devices.filter(({ path, sysPath }) => path !== null || /\/net\/[^/]+$/.test(sysPath))
}

/** The dispatcher's answer to these queries; null if it is unreadable. */
export function parseNodeAttachments(output: string, queries: readonly string[]): NodeAttachments | null {
  const frame = readFrame(output, 'node')
  if (!frame) return null
  const files = rowsOf(frame, 'files', new RegExp(String.raw`^(\d{1,3}) ((?:${statusPattern})(?: \d+:\d+)?)$`))
  return {
    // A bind mount has its directory in brackets.
    mounts: rowsOf(frame, 'mounts', /^(\/\S*) (\S+) (\S+) ([^\s[]*)/).map(
      ([path = '', type = '', options = '', source = '']) => ({
        path: unescaped(path),
        type,
        source: unescaped(source),
        isReadOnly: options.split(',').includes('ro'),
      }),
    ),
    fstab: rowsOf(frame, 'fstab', /^(\/\S+?)\/? (\S+)$/).map(([path = '', type = '']) => ({
      path: unescaped(path),
      type,
    })),
    devices: parseDevices(frame),
    hasVirtiofsd: frame.fact('virtiofsd') === 'yes',
    files: Object.fromEntries(
      files.flatMap(([index, status = '']) => {
        const query = queries[Number(index)]
        return query === undefined ? [] : [[query, parseStatus(status)]]
      }),
    ),
    realPath: rowsOf(frame, 'files', /^\d{1,3} =(\/.*)$/)[0]?.[0],
    subdirectories: rowsOf(frame, 'files', /^\d{1,3} \/(.+)$/)
      .map(([name = '']) => name)
      .toSorted(),
  }
}
