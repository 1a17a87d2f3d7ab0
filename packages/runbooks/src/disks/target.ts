import type { RunCheck, RunLock, TranslatableMessage } from '@steward/contracts'
import type { PhysicalDisk } from '@steward/verdicts/disks'
import { block, inform, warn } from '../define-runbook.ts'
import type { KnownDiskHealth, PveReader } from '../pve-reader.ts'
import { say } from '../say.ts'
import { describeDisk, describePartitions, shortName } from './describe.ts'
import { hasContent, obstacleOf, readDiskUses, type DiskUses } from './obstacles.ts'
import { readDisks } from '../shared/node/disk-layout.ts'

/** A disk that a run overwrites. `disk` is null if the node has none with this serial number. */
export type Target = {
  serial: string
  disk: PhysicalDisk | null
  obstacle: TranslatableMessage | null
  replacedIn?: string
}

export function targetOf(uses: DiskUses, serial: string): Target {
  const disk = uses.layout.disks.find((candidate) => candidate.serial === serial)
  const replacedIn = uses.histories.get(serial)?.replaced?.pool
  return {
    serial,
    disk: disk ?? null,
    obstacle: disk ? obstacleOf(uses, disk) : null,
    ...(replacedIn && { replacedIn }),
  }
}

export function requireDisk({ disk }: Target): PhysicalDisk {
  if (!disk) throw new TypeError('steps were requested without a disk')
  return disk
}

/** For a disk that is to hold data again. */
export const replacedDiskChecks = ({ serial, disk, replacedIn: pool }: Target): RunCheck[] =>
  disk && pool ? [warn(`replaced-${serial}`, say('disks.was-replaced', { disk: shortName(disk), pool }))] : []

export function targetChecks({ serial, disk, obstacle }: Target, { mayWipe }: { mayWipe: boolean }): RunCheck[] {
  const id = `disk-${serial}`
  if (!disk) return [block(id, say('disks.missing', { serial }))]
  if (obstacle) return [block(id, obstacle, 'node-disks')]
  if (disk.used === null) return [inform(id, say('disks.empty', { disk: shortName(disk) }))]
  const params = { disk: describeDisk(disk), partitions: describePartitions(disk).join(', ') }
  if (!mayWipe) return [block(id, say('disks.not-empty', params))]
  return [warn(id, say(hasContent(disk, /^ZFS$/) ? 'disks.holds-pool' : 'disks.holds', params))]
}

export const asWiped = (disk: PhysicalDisk): PhysicalDisk => ({ ...disk, used: null, partitions: [] })

export const fingerprintOf = (disk: PhysicalDisk): string =>
  [disk.serial, disk.devpath, ...describePartitions(disk)].join(' ')

/** PVE's calls take a path, which may have passed to another disk since the plan. */
export async function whyNotAsPlanned(
  pve: PveReader,
  node: string,
  planned: readonly PhysicalDisk[],
): Promise<TranslatableMessage | null> {
  const uses = await readDiskUses(pve, node)
  const [obstacle] = planned.flatMap(({ id }) => targetOf(uses, id).obstacle ?? [])
  if (obstacle) return obstacle
  // The reads above can take a while, so the list is the last call before the write.
  const present = new Set((await readDisks(pve, node)).map(fingerprintOf))
  const changed = planned.find((disk) => !present.has(fingerprintOf(disk)))
  return changed ? say('disks.changed', { disk: shortName(changed), serial: changed.id }) : null
}

/** A resilver takes hours, during which the node must not reboot but its other disks stay available. */
export const diskLocks = (node: string, names: readonly string[]): RunLock[] => [
  { kind: 'node', id: node, shared: true },
  ...[...new Set(names)].map((name): RunLock => ({ kind: 'storage', id: `${node}:${name}` })),
]

/** Without the right to see all storages, PVE silently leaves out those that a disk may belong to. */
export const diskPermissions = [
  { privilege: 'Sys.Modify', on: '/', beforeReading: true },
  { privilege: 'Sys.Audit', on: '/', beforeReading: true },
  { privilege: 'Datastore.Audit', on: '/storage' },
] as const

export const isKnownToFail = ({ disks }: KnownDiskHealth, serial: string): boolean =>
  disks.some((disk) => disk.serial === serial && (/fail/i.test(disk.health ?? '') || Boolean(disk.badSectors)))
