import type { DiskPool, DiskRow, NodeDisks } from '@steward/contracts'

/** A line of the tab. A pool's member has no disk if that is missing or could not be traced. */
export type DiskLine = { key: string; disk: DiskRow | undefined; pool?: DiskPool; member?: DiskPool['members'][number] }
export type DiskGroup = {
  key: string
  heading: DiskPool | NodeDisks['missingPools'][number] | 'boot' | 'other' | 'unused'
  lines: DiskLine[]
}

/** The boot disks come first, and unused ones last. A disk with partitions in two pools stands under both. */
export function groupDisks({
  disks,
  pools,
  missingPools,
}: Pick<NodeDisks, 'disks' | 'pools' | 'missingPools'>): DiskGroup[] {
  const ofPools = pools.map((pool) => ({
    key: `pool ${pool.name}`,
    heading: pool,
    lines: pool.members.map((member) => ({
      key: `${pool.name} ${member.role} ${member.name}`,
      disk: disks.find(({ id }) => id === member.disk),
      pool,
      member,
    })),
  }))
  const loose = disks.filter(({ id }) => !pools.some(({ members }) => members.some(({ disk }) => disk === id)))
  const ofMissing = missingPools.map((pool) => ({
    key: `pool ${pool.name}`,
    heading: pool,
    lines: loose.filter(({ id }) => pool.disks.includes(id)).map((disk) => ({ key: disk.id, disk })),
  }))
  const rest = Map.groupBy(
    loose.filter(({ id }) => !missingPools.some((pool) => pool.disks.includes(id))),
    ({ holdsRoot, isUnused }) => (holdsRoot ? 'boot' : isUnused ? 'unused' : 'other'),
  )
  const plain = (heading: 'boot' | 'other' | 'unused'): DiskGroup[] => {
    const lines = rest.get(heading)?.map((disk) => ({ key: disk.id, disk }))
    return lines ? [{ key: heading, heading, lines }] : []
  }
  const rank = ({ lines }: DiskGroup) => (lines.some(({ disk }) => disk?.holdsRoot) ? 0 : 1)
  return [
    ...plain('boot'),
    ...ofPools.toSorted((a, b) => rank(a) - rank(b)),
    ...ofMissing,
    ...plain('other'),
    ...plain('unused'),
  ]
}

export const emptyDisks = ({ disks }: NodeDisks): DiskRow[] =>
  disks.filter(({ obstacle, partitions }) => obstacle === null && partitions.length === 0)

export const hasFailed = ({ member }: DiskLine): boolean =>
  /^(?:DEGRADED|FAULTED|OFFLINE|REMOVED|UNAVAIL)$/.test(member?.state ?? '')

export const needsReplacement = (line: DiskLine): boolean =>
  hasFailed(line) ||
  Boolean(line.member?.hasErrors || line.disk?.health.grownFrom) ||
  line.disk?.health.state === 'failed'
