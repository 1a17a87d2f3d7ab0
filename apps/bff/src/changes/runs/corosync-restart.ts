import type { InternalRuleInput } from '@steward/diagnostics'
import type { RunRecord } from '@steward/runbooks'

type CorosyncRestart = InternalRuleInput['corosyncRestart']

const none: CorosyncRestart = { value: null, readAt: 0, call: 'sent by Steward' }

/** The restarts follow the step `copied`, which only a cluster with quorum and without armed watchdogs reaches. */
function restartIn({ id, state, steps }: RunRecord): CorosyncRestart['value'] {
  const first = steps.findIndex((step) => step.id === 'copied')
  if ((state !== 'running' && state !== 'paused') || first < 0 || !steps.some((step) => step.id === 'quorate'))
    return null
  const last = steps.slice(first).findLast((step) => step.intent)
  // A node that is lost in a later step is really gone.
  return last?.intent && /^(?:stop-|restart-|file-system$)/.test(last.id) ? { run: id, at: last.intent.at } : null
}

/** Tracks the run that restarts corosync, as a rule input that is the same object as long as nothing has changed. */
export function createCorosyncRestarts(active: () => readonly RunRecord[]): (cluster: string) => CorosyncRestart {
  const last = new Map<string, CorosyncRestart>()
  return (cluster) => {
    const [value] = active().flatMap((run) => (run.cluster === cluster ? (restartIn(run) ?? []) : []))
    if (!value) return none
    if (last.get(cluster)?.readAt !== value.at) last.set(cluster, { ...none, value, readAt: value.at })
    return last.get(cluster) ?? none
  }
}
