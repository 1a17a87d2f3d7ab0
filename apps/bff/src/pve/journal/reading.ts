import type { NodeJournal } from '@steward/diagnostics'
import type { PollTarget, RoundContext } from '../readers/scheduler/round.ts'
import { readableNodes } from '../readers/sources/pvestatd.ts'
import { type JournalCall, readJournal } from './read-journal.ts'

/** For this long after a boot, users wait to learn why the node was down. */
const justBootedSec = 300

/** A journal is read at once after a boot, and when a guest of the node has gone down. */
export function journalTargets(context: RoundContext): PollTarget[] {
  const { nodes, guests } = context.clusterState
  const downSince = new Map<string, number>()
  for (const { node, downSince: at } of guests.values())
    if (at) downSince.set(node, Math.max(at, downSince.get(node) ?? 0))
  return readableNodes(context).map((id) => {
    const startedAt = nodes.get(id)?.startedAt ?? 0
    const hasJustBooted = context.nowSec() - startedAt < justBootedSec
    return { id, due: `${startedAt} ${downSince.get(id)}`, ...(hasJustBooted && { hasFault: true }) }
  })
}

export async function readNodeJournal(node: string, context: RoundContext): Promise<NodeJournal> {
  const { api, signal, gathered, clusterState, nowSec } = context
  const call: JournalCall = async (query) => (await api.call('nodeJournal', { node, ...query }, { signal })).data
  const bootedAt = clusterState.nodes.get(node)?.startedAt ?? null
  // A copy, because the parts of a string keep the whole reply in memory.
  return structuredClone(
    await readJournal(call, gathered.inputs.nodeJournals.read.get(node)?.value, { now: nowSec(), bootedAt }),
  )
}
