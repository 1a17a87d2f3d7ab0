import { PveError } from '@steward/pve-client'
import type { PveNodeStatus } from '@steward/pve-format'
import type { RoundContext } from '../scheduler/round.ts'

/** The size of ZFS's cache is only in a node's history, and only since PVE 9. */
export const lastZfsArcBytes = (rows: readonly Readonly<Record<string, number | undefined>>[]): number | undefined =>
  rows.findLast((row) => row['arcsize'] !== undefined)?.['arcsize']

const tight = 0.8
const freshSec = 120

/**
 * The last known size of a node's ARC. ZFS shrinks it when guests need the memory, so while memory is tight an old size
 * would hide a real shortage, and it is read again.
 */
export async function readZfsArcSize(
  node: string,
  { memory }: PveNodeStatus,
  context: RoundContext,
): Promise<number | undefined> {
  const { api, signal, gathered, nowSec } = context
  const known = gathered.arc.get(node)
  const isTight = (memory?.used ?? 0) >= tight * (memory?.total ?? Infinity)
  if (!isTight || (known && (!known.bytes || nowSec() - known.readAt < freshSec))) return known?.bytes
  try {
    const bytes = lastZfsArcBytes(
      (await api.call('nodeRrd', { node, timeframe: 'hour', cf: 'AVERAGE' }, { signal })).data,
    )
    gathered.arc.set(node, { bytes, readAt: nowSec() })
    return bytes
  } catch (error) {
    if (error instanceof PveError) return undefined
    throw error
  }
}
