import type { NodeTime } from '@steward/pve-format'
import type { RoundContext } from '../scheduler/round.ts'

/** PVE's time has whole seconds. */
const exactToSec = 2

/**
 * Reads a node's time together with Steward's. A difference only counts if a second response confirms it, because
 * either clock may have been set in between.
 */
export async function readNodeTime(node: string, context: RoundContext): Promise<NodeTime> {
  const first = await askOnce(node, context)
  return Math.abs(first.time - first.askedAt) <= exactToSec ? first : askOnce(node, context)
}

async function askOnce(node: string, { api, signal, nowSec }: RoundContext): Promise<NodeTime> {
  const from = nowSec()
  const { data } = await api.call('nodeTime', { node }, { signal })
  // A busy node may answer late. The time that it names belongs to some moment of the wait.
  return { ...data, askedAt: Math.min(Math.max(data.time, from), nowSec()) }
}
