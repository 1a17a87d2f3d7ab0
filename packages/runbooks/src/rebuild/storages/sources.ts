import {
  decodeBytes,
  maskedValue,
  parseDiskLinks,
  parseMounts,
  reportOutput,
  type NodeReport,
  type StoredSettings,
} from '@steward/pve-format'

type Report = Pick<NodeReport, 'files' | 'outputs'>

/** `device` is null if Steward cannot tell how to mount it. */
export type MountSource = { kind: 'mount'; path: string; device: string | null; type: string; options: string[] }
/** Where the data of a storage or directory lay on the former installation. */
export type Source = { kind: 'boot' | 'remote' } | { kind: 'pool' | 'group'; name: string } | MountSource
/** `attached`: the node has the disk, which has to be mounted or imported. */
export type Presence = 'ready' | 'attached' | 'missing'

export const mountsIn = (report: Report) => parseMounts(reportOutput(report, 'findmnt') ?? '')
const linksIn = (report: Report) => parseDiskLinks(reportOutput(report, 'ls -l') ?? '')
export const isBelow = (path: string, directory: string): boolean =>
  `${path}/`.startsWith(directory.replace(/\/?$/, '/'))
export const isShare = ({ type }: MountSource): boolean => /^(?:nfs4?|cifs|smb3)$/.test(type)

const poolOf = (dataset: string): string => dataset.split('/')[0] ?? ''
/** The device mapper doubles the hyphens in a group's name. */
const groupOf = (device: string): string | undefined =>
  /^\/dev\/mapper\/((?:[^-]|--)+)-[^-]/.exec(device)?.[1]?.replaceAll('--', '-')

function containerSource(saved: Report, kind: 'pool' | 'group', name: string): Source {
  const root = mountsIn(saved).find(({ path }) => path === '/')?.source
  const ofRoot = kind === 'pool' ? poolOf(root ?? 'rpool') : groupOf(root ?? '/dev/mapper/pve-root')
  return name === ofRoot ? { kind: 'boot' } : { kind, name }
}

export const poolsIn = (saved: Report): Source[] =>
  mountsIn(saved).flatMap(({ type, source }) => (type === 'zfs' ? containerSource(saved, 'pool', poolOf(source)) : []))

const fstabOf = ({ files }: Report) =>
  (files['/etc/fstab'] ?? '').split('\n').flatMap((line) => {
    const [source = '', path = '', type = '', options = 'defaults'] = line
      // Not `\s`, which also matches a byte of many UTF-8 characters.
      .split(/[ \t]+/)
      .filter(Boolean)
      .map((field) => field.replaceAll(String.raw`\040`, ' '))
    return source.startsWith('#') || !path.startsWith('/')
      ? []
      : { source, path: path.replace(/(?<=.)\/$/, ''), type, options: options.split(',') }
  })

export function sourceOfPath(saved: Report, path: string): Source {
  const [fstab, mounts] = [fstabOf(saved), mountsIn(saved).filter(({ type }) => type !== 'autofs')]
  const mount = [...fstab, ...mounts]
    .filter((entry) => isBelow(path, entry.path))
    .toSorted((a, b) => a.path.length - b.path.length)
    .at(-1)
  // Without the list of mounts, a disk that was mounted by a unit would pass for the boot disk.
  if (mounts.length === 0 && (mount?.path ?? '/') === '/' && !isBelow(path, '/var/lib'))
    return { kind: 'mount', path, device: null, type: '', options: [] }
  const root = mounts.find((entry) => entry.path === '/')
  if (!mount || mount.path === '/' || mount.source === root?.source) return { kind: 'boot' }
  if (mount.type === 'zfs') return containerSource(saved, 'pool', poolOf(mount.source))
  if (containerSource(saved, 'group', groupOf(mount.source) ?? '').kind === 'boot') return { kind: 'boot' }
  const line = fstab.find((entry) => entry.path === mount.path)
  const { type } = mount
  const source: MountSource = { kind: 'mount', path: mount.path, device: null, type, options: line?.options ?? [] }
  if (source.options.some((option) => /^r?bind$|^cred/.test(option) || option.includes(maskedValue))) return source
  if (isShare(source)) return { ...source, device: line?.source ?? null }
  const uuid = /^UUID="?([\w-]+)/.exec(line?.source ?? '')?.[1] ?? uuidOf(saved, mount.source)
  // findmnt calls every FUSE file system on a disk `fuseblk`, which cannot be mounted under that name.
  return { ...source, type: line?.type ?? type, device: uuid ? `UUID=${uuid}` : null }
}

/** A name such as /dev/sdb1 may belong to another disk now. */
function uuidOf(saved: Report, device: string): string | undefined {
  const links = linksIn(saved)
  const target = links.get(device.replace('/dev/mapper/', '/dev/disk/by-id/dm-name-')) ?? device
  return [...links].find(([link, to]) => to === target && link.includes('/by-uuid/'))?.[0].replace(/.*\//, '')
}

export function sourceOfStorage(saved: Report, { type, pool = '', vgname, path = '', base }: StoredSettings): Source {
  if (type === 'zfspool') return containerSource(saved, 'pool', poolOf(pool))
  // A volume group on an iSCSI target only appears once that storage is added.
  if (vgname && !base) return containerSource(saved, 'group', vgname)
  return type === 'dir' || type === 'btrfs' ? sourceOfPath(saved, path) : { kind: 'remote' }
}

export function presenceOf(source: Source, report: Report): Presence {
  const ifLinked = (link: string) => (linksIn(report).has(`/dev/disk/${link}`) ? 'attached' : 'missing')
  const linesOf = (command: string) => (reportOutput(report, command) ?? '').split('\n').map((line) => line.trim())
  switch (source.kind) {
    case 'boot':
    case 'remote':
      return 'ready'
    case 'group':
      return linesOf('pvs').some((line) => line.split(/\s+/)[1] === source.name) ? 'ready' : 'missing'
    case 'pool':
      return linesOf('zpool status').includes(`pool: ${source.name}`) ? 'ready' : ifLinked(`by-label/${source.name}`)
    case 'mount':
      if (mountsIn(report).some(({ path }) => path === source.path)) return 'ready'
      if (source.device === null) return 'missing'
      return isShare(source) ? 'attached' : ifLinked(source.device.replace('UUID=', 'by-uuid/'))
  }
}

export const nameOfSource = (source: Source): string =>
  source.kind === 'mount' ? decodeBytes(source.path) : 'name' in source ? source.name : ''

/** The installer renames the pool or volume group of an earlier installation that it finds on another disk. */
export const findRenamedRoot = (report: Report): string | undefined =>
  /\b(?:pve|rpool)-OLD-\w+/.exec(`${reportOutput(report, 'pvs')} ${reportOutput(report, 'ls -l')}`)?.[0]
