import { hasFlag, operandsOf, type Programs, type Session, toText } from '../terminal/program.ts'
import { destroySnapshots } from './datasets.ts'
import { findDevice, mib, partitionForZfs } from './model.ts'
import { foreignPoolError, printPoolStatus } from './pool-status.ts'
import { printPools } from './report.ts'
import { openPool, scanSec, scrub, startScan } from './scan.ts'
import { disksOfPool, setPoolState } from './storages.ts'

function replace(args: readonly string[], session: Session): string {
  const { hardware } = session.node
  const [name, oldName = '', newName = ''] = operandsOf(args)
  const pool = openPool(session, name)
  const refusal = (reason: string) => new Error(`cannot replace ${oldName} with ${newName}: ${reason}`)
  const old = pool.members.find((member) => member.name === oldName)
  const target = findDevice(hardware, newName)
  if (!target) throw new Error(`cannot resolve path '${newName}'`)
  if (!old) throw refusal('no such device in pool')
  const isWhole = target.device === target.disk
  if (
    hardware.pools.some((other) => disksOfPool(hardware, other).includes(target.disk)) ||
    (isWhole && (target.disk.used || target.disk.partitions.length > 0))
  )
    throw new Error(`invalid vdev specification: ${newName} is in use`)
  const sizes = pool.members.flatMap((member) => findDevice(hardware, member.name)?.size ?? [])
  if (target.size + 16 * mib < Math.min(...sizes)) throw refusal('device is too small')
  const replacement = isWhole ? partitionForZfs(target.disk) : target.link
  old.replacement = replacement
  startScan(session, pool, 'resilver')
  session.world.scheduler.after(scanSec, () => {
    // With damaged data, ZFS keeps the old disk attached.
    if (Number.parseInt(pool.errors ?? '') > 0) return
    pool.members = pool.members.map((member) =>
      member.replacement === replacement ? { name: replacement, state: 'ONLINE' } : member,
    )
    if (pool.members.every(({ state }) => state === 'ONLINE')) pool.health = 'ONLINE'
  })
  return ''
}

function importPool(args: readonly string[], { world, node }: Session): string {
  const [name] = operandsOf(args).filter((word) => !/[/=]/.test(word))
  const available = node.hardware.pools.filter(({ state }) => state !== 'imported')
  if (name === undefined)
    return toText(available.map((pool) => `  pool: ${pool.name}`)) || 'no pools available to import\n'
  const pool = available.find((candidate) => candidate.name === name)
  if (!pool) throw new Error(`cannot import '${name}': no such pool available`)
  if (pool.state === 'foreign' && !hasFlag(args, 'f')) throw new Error(foreignPoolError(pool))
  setPoolState(world, node, pool, 'imported')
  return ''
}

export const zpoolPrograms: Programs = {
  'zpool status': (args, session) => {
    const [name] = operandsOf(args)
    return name === undefined
      ? printPools(session.world, session.node)
      : printPoolStatus(openPool(session, name), session.world.now(), hasFlag(args, 'v'))
  },
  'zfs destroy': destroySnapshots,
  'zpool scrub': scrub,
  'zpool replace': replace,
  'zpool import': importPool,
  'zpool export': ([name], session) => {
    openPool(session, name).state = 'exported'
    return ''
  },
  'zpool clear': ([name], session) => {
    const pool = openPool(session, name)
    pool.members = pool.members.map((member) => ({ ...member, read: 0, write: 0, cksum: 0 }))
    return ''
  },
}
