import type { NodeTime } from '@steward/pve-format'
import type { RoundContext } from '../scheduler/round.ts'

/** PVE's time has whole seconds. */
const exactToSec = 2

/**
 * A node's time, and Steward's at the same moment. Only a difference that a second answer confirms counts, because either
 * clock may have been set between the two.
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
