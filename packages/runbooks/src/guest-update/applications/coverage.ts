import { isHostPath, notInBackup, parseDisks, type ConfigValues, type Disk } from '@steward/pve-format'
import type {
  ComposeProject,
  ContainerMount,
  DockerContainer,
  DockerInventory,
  GuestFileSystem,
} from '../../reader/application-reports.ts'
import type { GuestKind, RollbackCoverage } from '@steward/contracts'

type Guest = { kind: GuestKind; config: ConfigValues; method: 'snapshot' | 'backup' }
type Outside = RollbackCoverage['outside'][number]
type Place = 'covered' | 'no-data' | Omit<Outside, 'name'>

const memoryType =
  /^(?:(?:dev)?tmpfs|ramfs|proc|sysfs|cgroup2?|devpts|mqueue|hugetlbfs|debugfs|tracefs|bpf|nsfs|squashfs|fuse\.lxcfs)$/
const shareType = /^(?:nfs4?|cifs|smb3|smbfs|fuse(?:\..*)?|9p|ceph|glusterfs|davfs|afs|lustre|beegfs|gfs2|ocfs2)$/
const kernelPath = /^\/(?:var\/run|run(?!\/media\/)|proc|sys|dev)(?:\/|$)/

const unknown = (source: string | null = null): Place => ({ reason: 'unknown', source })

const isLeftOut = (disk: Disk, { config, method }: Guest) =>
  method === 'backup' && notInBackup(config).some(({ key }) => key === disk.key)

/** Without empty parts, and from the root, as the guest names it. */
const asMounted = (path: string) => `/${path.split('/').filter(Boolean).join('/')}`

/** The lines have the format of fstab. A target is relative to the container's root. */
const mountEntries = (config: ConfigValues) =>
  (config['lxc.mount.entry'] ?? '').split('\n').flatMap((line) => {
    const [source, target] = line
      .trim()
      .split(/\s+/)
      .map((field) => field.replaceAll('\\040', ' '))
    return source && target ? [{ source, path: asMounted(target.replace(/^\/var\/lib\/lxc\/\d+\/rootfs/, '')) }] : []
  })

function placeInContainer({ path, type, source }: GuestFileSystem, guest: Guest): Place {
  const disk = parseDisks(guest.config).find(({ role, options }) =>
    role === 'root' ? path === '/' : role === 'mount' && asMounted(options['mp'] ?? '') === path,
  )
  const entry = mountEntries(guest.config).find((one) => one.path === path)
  if (entry) return { reason: 'node-directory', source: entry.source }
  if (disk && isHostPath(disk))
    return { reason: disk.volume.startsWith('/dev/') ? 'other-disk' : 'node-directory', source: disk.volume }
  if (shareType.test(type)) return { reason: 'share', source }
  if (!disk) return unknown(source)
  return isLeftOut(disk, guest) ? { reason: 'not-backed-up', source: disk.key } : 'covered'
}

function placeInVm({ type, source, isOnVirtualDisk, disks: keys }: GuestFileSystem, guest: Guest): Place {
  if (type === 'virtiofs') return { reason: 'node-directory', source }
  if (shareType.test(type)) return { reason: 'share', source }
  if (isOnVirtualDisk === null) return unknown(source)
  if (!isOnVirtualDisk) return { reason: 'other-disk', source }
  const disks = parseDisks(guest.config).filter(({ role }) => role === 'disk')
  // A disk that `args` adds is emulated too, but PVE does not know it.
  if (keys?.some((key) => !disks.some((disk) => disk.key === key))) return unknown(source)
  if (!keys && /-(?:drive|blockdev|hd[a-d])\b/.test(guest.config['args'] ?? '')) return unknown(source)
  const lacking = disks.find(
    (disk) =>
      (keys?.includes(disk.key) ?? true) &&
      (isLeftOut(disk, guest) || (guest.method === 'snapshot' && isHostPath(disk))),
  )
  if (!lacking) return 'covered'
  if (!keys) return unknown(source)
  return { reason: guest.method === 'backup' ? 'not-backed-up' : 'other-disk', source: lacking.key }
}

function placeOf(fileSystem: GuestFileSystem, guest: Guest): Place {
  if (memoryType.test(fileSystem.type)) return 'no-data'
  return guest.kind === 'lxc' ? placeInContainer(fileSystem, guest) : placeInVm(fileSystem, guest)
}

function placeOfMount({ path, driver, fileSystems: [own] }: ContainerMount, guest: Guest): Place {
  if (driver && memoryType.test(driver)) return 'no-data'
  // A volume's own share is mounted only while a container uses it.
  if (driver && shareType.test(driver))
    return { reason: 'share', source: own && shareType.test(own.type) ? own.source : driver }
  if (driver) return { reason: 'driver', source: driver }
  if (own) return placeOf(own, guest)
  return kernelPath.test(path) ? 'no-data' : unknown()
}

/** An anonymous volume has a long ID for a name. */
const nameOf = ({ volume, path }: ContainerMount): string =>
  volume?.replace(/^([0-9a-f]{12})[0-9a-f]{52}$/, '$1') ?? path

const runs = ({ state }: DockerContainer) => state !== 'exited' && state !== 'created'

function othersOf(project: ComposeProject, inventory: DockerInventory): RollbackCoverage['others'] {
  const projects = inventory.projects.flatMap(({ name, containers }) => {
    const running = containers.filter(runs)
    if (name === project.name || running.length === 0) return []
    return [{ kind: 'application' as const, name, startsAtBoot: running.every((one) => one.startsAtBoot) }]
  })
  const containers = inventory.containers
    .filter(runs)
    .map(({ name, startsAtBoot }) => ({ kind: 'container' as const, name, startsAtBoot }))
  const { otherServices, otherProcesses } = inventory
  return [
    ...projects,
    ...containers,
    ...(otherServices ?? []).map((name) => ({ kind: 'service' as const, name, startsAtBoot: true })),
    ...(otherProcesses ?? []).map((name) => ({ kind: 'process' as const, name, startsAtBoot: false })),
    ...(otherServices && otherProcesses ? [] : [{ kind: 'unknown' as const, name: '', startsAtBoot: true }]),
  ]
}

const distinct = <Entry extends { name: string }>(entries: Entry[]) => [
  ...new Map(entries.map((entry) => [entry.name, entry])).values(),
]

/** What a rollback of the guest restores of a project's data, what it leaves, and what else it takes back. */
export function coverageOf(project: ComposeProject, inventory: DockerInventory, guest: Guest): RollbackCoverage {
  const mounts = project.containers.flatMap((container) => container.mounts).filter((mount) => !mount.isReadOnly)
  const own = mounts.map((mount) => ({ mount, name: nameOf(mount), place: placeOfMount(mount, guest) }))
  const below = mounts
    .flatMap(({ fileSystems }) => fileSystems.slice(1))
    .map((one) => ({ name: one.path, place: placeOf(one, guest) }))
  // The containers' own layers are there, and many images keep some data in them.
  const { dataRoot, imageStore = dataRoot } = inventory
  const docker = [dataRoot, imageStore].map((directory) => {
    const [root] = directory?.fileSystems ?? []
    return { name: directory?.path ?? 'Docker', place: root ? placeOf(root, guest) : unknown() }
  })
  const databases = project.containers
    .flatMap((container) => container.remoteDatabases)
    .map((name): Outside => ({ name, reason: 'database', source: null }))
  const elsewhere = [...own, ...below, ...docker].flatMap(({ name, place }) =>
    typeof place === 'string' ? [] : [{ name, ...place }],
  )
  return {
    method: guest.method,
    covered: distinct(
      own.flatMap(({ mount, name, place }) =>
        place === 'covered' ? [{ kind: mount.volume ? ('volume' as const) : ('path' as const), name }] : [],
      ),
    ),
    outside: distinct([...elsewhere, ...databases]),
    others: othersOf(project, inventory),
  }
}
