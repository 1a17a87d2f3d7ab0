import type { LiveMessage } from '@steward/contracts'
import type { RunRecord } from '@steward/runbooks'

/** Saves within this time are combined into one message. */
const gatherMs = 400

/**
 * Notifies browsers of changed runs. A run is saved several times for each step, and every open page gets the message:
 * only pages that show this run read it again, and lists only if a row would look different.
 */
export function createRunUpdatePublisher(publish: (message: LiveMessage) => void): (record: RunRecord) => void {
  const shown = new Map<number, string>()
  const changed = new Set<number>()
  let listed = false
  let justStarted = true
  let timer: NodeJS.Timeout | null = null
  return (record) => {
    const row = rowOf(record)
    if (shown.get(record.id) !== row) listed = true
    if (record.endedAt === null) shown.set(record.id, row)
    else shown.delete(record.id)
    justStarted &&= record.state === 'running' && record.steps.every(({ state }) => state !== 'done')
    changed.add(record.id)
    if (record.parent !== null) changed.add(record.parent)
    // The user is waiting for the end.
    const isEnd = record.endedAt !== null && record.parent === null
    if (isEnd && timer) {
      clearTimeout(timer)
      timer = null
    }
    timer ??= setTimeout(
      () => {
        publish({ type: 'runs', ids: [...changed], listed, ...(justStarted && { justStarted }) })
        changed.clear()
        listed = false
        justStarted = true
        timer = null
      },
      isEnd ? 0 : gatherMs,
    )
  }
}

const rowOf = ({ state, pausedFor, user, steps }: RunRecord) =>
  JSON.stringify([
    state,
    pausedFor,
    user,
    steps.filter((step) => step.state === 'done' || step.state === 'skipped').length,
  ])
