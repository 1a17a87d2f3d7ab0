import { plainLine, shortName, type Frame } from '../frame.ts'
import { maskLogLine } from '../mask-log.ts'
import { readDisks } from './parse-disks.ts'
import { readRows, valuesOf, wholeNumber, type Row } from './rows.ts'
import type {
  ContainerMount,
  DockerDirectory,
  DockerInventory,
  GuestFileSystem,
} from '../../../reader/application-reports.ts'

/** Where the volumes and bind mounts of containers are stored. */

const isWithin = (path: string, directory: string): boolean =>
  path === directory || path.startsWith(directory === '/' ? '/' : `${directory}/`)

/** The kernel writes a space, a tab, a newline and a backslash in octal. */
const unescaped = (text: string) =>
  plainLine(text.replaceAll(/\\([0-7]{3})/g, (_, code: string) => String.fromCodePoint(Number.parseInt(code, 8))))

type Mounted = GuestFileSystem & { root: string; isReadOnly: boolean }

const fileSystemOf = ({ path, type, source, isOnVirtualDisk, disks }: Mounted): GuestFileSystem => ({
  path,
  type,
  source,
  isOnVirtualDisk,
  ...(disks && { disks }),
})

const deepest = (mounts: readonly Mounted[], path: string) =>
  mounts.filter((one) => isWithin(path, one.path)).toSorted((a, b) => b.path.length - a.path.length)[0]

/** Docker mounts its own directory onto itself on some systems, which changes nothing about where it is stored. */
function isOntoItself(mount: Mounted, mounts: readonly Mounted[]): boolean {
  const others = mounts.filter((one) => one.path !== mount.path)
  const parent = deepest(others, mount.path)
  if (parent?.source !== mount.source) return false
  return `${parent.root}/${mount.path.slice(parent.path.length)}`.replaceAll(/\/+/g, '/') === mount.root
}

function readMounts(frame: Frame): Mounted[] {
  const lines = frame.section('mounts') ?? []
  const placementOf = readDisks(frame.section('disks'))
  const mounts = lines.flatMap((line) => {
    const [path, options = '', type, source, root] = line.split(' ').map(unescaped)
    if (!path || !type || source === undefined || root === undefined) return []
    // rclone can have a key in the name of its source.
    const shown = (type.startsWith('fuse.') ? maskLogLine(source) : source).slice(0, 300).toWellFormed()
    return [{ path, type: shortName(type), source: shown, root, isReadOnly: options.includes('ro') }]
  })
  // Without one of them, a share could be taken for the disk below it.
  if (mounts.length < lines.length || mounts.length > 1000) return []
  // A later mount hides an earlier one at the same path.
  const visible = [...new Map(mounts.map((one) => [one.path, one])).values()].map((one) =>
    Object.assign(one, placementOf(one.type, one.source)),
  )
  return visible.filter((one) => !isOntoItself(one, visible))
}

export type Storage = {
  mountsOf(rows: readonly Row[]): ContainerMount[]
  places: Pick<DockerInventory, 'dataRoot' | 'imageStore'>
}

export function readStorage(frame: Frame): Storage {
  const mounts = readMounts(frame)
  const readOnly = new Set(mounts.filter((one) => one.isReadOnly).map((one) => one.path))
  const places = new Map(
    frame.section('paths')?.map((line) => {
      const [kind, given, path, end] = line.split('\t')
      return [given, end === '.' ? { kind, path } : undefined]
    }),
  )
  const docker = readRows(frame.section('volumes'))
  const volumes = new Map(
    valuesOf(docker, 'volume').map(([boundTo, name, driver, type]) => [name, { boundTo, driver, type }]),
  )

  function locate(given: string): Pick<ContainerMount, 'path' | 'fileSystems'> {
    const path = places.get(given)?.path
    const own = path ? deepest(mounts, path) : undefined
    if (!path || !own) return { path: path || given, fileSystems: [] }
    const below = mounts.filter((one) => one !== own && isWithin(one.path, path))
    return { path, fileSystems: [own, ...below].map(fileSystemOf) }
  }

  function mountOf({ values, isWhole }: Row): ContainerMount[] {
    if (!isWhole) return [{ volume: null, path: '…', isReadOnly: false, driver: null, fileSystems: [] }]
    const [source = '', type, name = '', isWritable] = values
    const isReadOnly = isWritable === 'false'
    if (type === 'tmpfs' || places.get(source)?.kind === 'special') return []
    if (type === 'bind') {
      const place = locate(source)
      const isLocked = place.fileSystems.length > 0 && place.fileSystems.every(({ path }) => readOnly.has(path))
      return [{ volume: null, isReadOnly: isReadOnly || isLocked, driver: null, ...place }]
    }
    const volume = volumes.get(name)
    const named = { volume: shortName(name) || null, isReadOnly }
    if (!volume) return [{ ...named, path: source, driver: null, fileSystems: [] }]
    const driver = volume.driver === 'local' ? (volume.boundTo ? '' : volume.type) : volume.driver
    return [{ ...named, driver: shortName(driver ?? '') || null, ...locate(volume.boundTo || source) }]
  }

  function directoryOf(path: string | undefined, free: string | undefined): DockerDirectory | null {
    const [blockBytes, blocks] = free?.split(' ').map(wholeNumber) ?? []
    return path && blockBytes && typeof blocks === 'number' ? { ...locate(path), freeBytes: blockBytes * blocks } : null
  }

  const store = valuesOf(docker, 'store')[0]?.[0]
  return {
    mountsOf: (rows) => rows.filter((row) => row.kind === 'mount').flatMap(mountOf),
    places: {
      dataRoot: directoryOf(valuesOf(docker, 'root')[0]?.[0], frame.fact('free')),
      ...(store !== undefined && { imageStore: directoryOf(store, frame.fact('store-free')) }),
    },
  }
}
