import { isDataset, ThinPoolName } from '../../channel/commands.ts'
import type { PveReader } from '../../pve-reader.ts'
import { say } from '../../say.ts'
import type { Inventory } from '../inventory.ts'
import { formatSpace, gibibyte, mebibyte, maxProposalsOfKind, percent, safeShare, sum, targetShare } from '../limits.ts'
import { listNames, propose, type Proposal } from '../proposal.ts'
import { usedShareOf } from '../thin-pool.ts'

/** LVM's default unit of allocation. */
const extent = 4 * mebibyte
/** The kernel uses no more metadata than this (lvmthin(7)). */
const maxMetadata = 15.8 * gibibyte
const wholeExtents = (bytes: number): number => Math.max(0, Math.floor(bytes / extent) * extent)

/** Enlarges whichever part of a thin pool is filling up. The sizes ignore the usage, which moves until the plan is made. */
export async function proposePoolGrowth(_: PveReader, { pool }: Inventory): Promise<Proposal[]> {
  if (!pool?.groupFree || !ThinPoolName.safeParse(pool.name).success) return []
  const { name, groupFree, data, metadata } = pool
  // LVM keeps a spare copy of the metadata, which grows with it.
  const forMetadata =
    usedShareOf(metadata) < targetShare
      ? 0
      : wholeExtents(Math.min(metadata.size, maxMetadata - metadata.size, groupFree / 2))
  // A later repair of the pool needs room for another copy.
  const left = groupFree - 2 * forMetadata
  const forData =
    usedShareOf(data) < targetShare
      ? 0
      : wholeExtents(Math.min(data.size / 2, left - Math.min(left / 2, metadata.size + forMetadata)))
  return (
    [
      ['metadata', forMetadata],
      ['data', forData],
    ] as const
  ).flatMap(([part, added]) => {
    if (added === 0) return []
    const share = usedShareOf(pool[part])
    const from = pool[part].size
    return propose(`grow-${part}`, {
      gain: part === 'data' ? added : 0,
      addsCapacity: true,
      isPreselected: share >= safeShare,
      title: say(`space.grow-${part}`, { pool: name, size: formatSpace(added) }),
      detail: say('space.grow-why', { percent: percent(share), free: formatSpace(groupFree) }),
      loss: say('space.no-loss'),
      lossDetail: say('space.grow-final'),
      actions: [{ kind: 'grow-pool', pool: name, part, from, mib: Math.ceil((from + added) / mebibyte) }],
    })
  })
}

/** Without thin provisioning, ZFS sets aside the whole size of each disk. */
export async function proposeUnreserving(_: PveReader, { datasets, residents }: Inventory): Promise<Proposal[]> {
  const attached = new Set(residents.flatMap(({ disks }) => disks.map(({ volume }) => volume.split(':')[1])))
  const disks = [...datasets]
    .map(([name, { reservedBytes, name: dataset }]) => ({ name, reserved: reservedBytes ?? 0, dataset }))
    .filter(({ name, reserved, dataset }) => attached.has(name) && reserved >= 16 * mebibyte && isDataset(dataset))
    .slice(0, maxProposalsOfKind)
  if (disks.length === 0) return []
  return [
    propose('unreserve', {
      gain: sum(disks.map(({ reserved }) => reserved)),
      title: say('space.unreserve', { count: disks.length }),
      detail: say('space.names', { names: listNames(disks.map(({ name }) => name)) }),
      loss: say('space.unreserve-loss'),
      lossDetail: say('space.unreserve-risk'),
      actions: [{ kind: 'unreserve', datasets: disks.map(({ dataset }) => dataset) }],
    }),
  ]
}
