import { diskPrograms, mountFileSystems } from '../disks/programs.ts'
import { isOnNode, pathOf, type Storage, totalBytesOn, usedBytesOn, volumesOn } from '../world/storage.ts'
import { asOverSsh, listing } from './api.ts'
import { mountPrograms } from './mount-programs.ts'
import { gigabytes, type Programs, type Session, table, toText, withoutEffect } from './program.ts'

function mountAt(path: string, session: Session): string {
  const { world, node } = session
  const storages = storagesOf(session, ['dir', 'btrfs']).filter((storage) =>
    `${pathOf(storage)}/`.startsWith(`${path}/`),
  )
  if (storages.length === 0) throw new Error(`${path}: can't find in /etc/fstab.`)
  for (const { offlineOn } of storages) offlineOn.delete(node.name)
  world.touch()
  return ''
}

const storagesOf = ({ world, node }: Session, types: readonly string[]): Storage[] =>
  [...world.storages.values()].filter((storage) => types.includes(storage.type) && isOnNode(storage, node.name))

const usage = (name: string, total: number, used: number): string[] => [
  name,
  ...[total, used, total - used].map(gigabytes),
  `${Math.round((used / total) * 100)}%`,
]

const usageOf = (session: Session, types: readonly string[]): string[][] =>
  storagesOf(session, types).map((storage) =>
    usage(storage.id, totalBytesOn(storage, session.node.name), usedBytesOn(storage, session.node.name)),
  )

const usageHead = ['Name', 'Size', 'Used', 'Avail', 'Use%']
const shares = ['nfs', 'cifs']

export const storagePrograms: Programs = {
  ...diskPrograms,
  ...mountPrograms,
  df: (args, session) =>
    table([
      usageHead,
      usage('/', session.node.root, session.node.rootUsed),
      ...(args.includes('/') ? [] : usageOf(session, shares)),
    ]),
  du: (_, session) =>
    table([
      ...storagesOf(session, ['dir']).flatMap((storage) =>
        volumesOn(storage, session.node.name).map(({ name, size }) => [gigabytes(size), `${pathOf(storage)}/${name}`]),
      ),
      [gigabytes(session.node.rootUsed), '/'],
    ]),
  mount: (args, session) => {
    if (mountFileSystems(args, session)) return ''
    const [path] = args
    return path?.startsWith('/')
      ? mountAt(path, session)
      : toText(
          storagesOf(session, shares).map(
            (storage) => `${storage.config.server} on ${pathOf(storage)} type ${storage.type}`,
          ),
        )
  },
  vgs: (_, { node }) =>
    table([['VG', 'VFree'], ...[...node.space.groupFree].map(([name, free]) => [name, gigabytes(free)])]),
  lvs: listing('~/disks/lvmthin', 'lv vg lv_size used metadata_size metadata_used'),
  ...asOverSsh('zfs list -H', 'lvextend', 'lvchange', 'lvconvert', 'unshare', 'pct fstrim', 'pct fsck'),
  'zfs list': (_, session) => table([usageHead, ...usageOf(session, ['zfspool'])]),
  'zpool iostat': listing('~/disks/zfs', 'name alloc free'),
  arc_summary: () => 'The simulation has no figures of the ZFS cache.\n',
  'zfs set': withoutEffect,
  fstrim: withoutEffect,
  chown: withoutEffect,
}
