import type { InternalRuleInput } from '@steward/diagnostics'
import { clusterStopOf, serverTraitsOf, type RunRecord } from '@steward/runbooks'
import { ownerOf } from '../../users/access/actor.ts'

type StoppingNodes = InternalRuleInput['stoppingNodes']

/** The nodes that a run is rebooting or shutting down now: the call was sent, and its result is not there yet. */
const stoppingIn = ({ id, state, steps }: RunRecord): StoppingNodes['value'] =>
  steps.flatMap(({ state: step, intent }) => {
    if ((state !== 'running' && state !== 'paused') || step !== 'doing' || intent?.act.kind !== 'pve') return []
    const { node, path, parameters } = intent.act
    if (node === null || path !== `/nodes/${node}/status`) return []
    return [{ run: id, node, reboots: parameters['command'] === 'reboot', since: intent.at }]
  })

const stopsCluster = ({ runbook }: RunRecord) => serverTraitsOf(runbook).stopsCluster !== undefined

/** Long enough for all nodes to boot, and for their user to sign in. */
const heldUpSec = 900

/**
 * All nodes of a shutdown of everything, from its first step to its end. Once a node is back, what stays off because the
 * run waits for a sign-in or for quorum is no longer off on purpose, and nothing else would tell them.
 */
function shutDownBy(run: RunRecord, now: number): StoppingNodes['value'] {
  const { progress, nodes = [] } = clusterStopOf(run) ?? {}
  if (!progress || (run.state !== 'running' && run.state !== 'paused')) return []
  if (progress.backAt !== null && now - progress.backAt > heldUpSec && run.state === 'paused') return []
  const entry = { run: run.id, reboots: false, since: run.startedAt, isClusterShutdown: true } as const
  return nodes.map((node) => ({ ...entry, node }))
}

function incompleteOf(runs: readonly RunRecord[]): StoppingNodes['incomplete'] {
  const run = runs.findLast((other) => stopsCluster(other) && other.state === 'needs-attention')
  if (!run) return undefined
  return {
    guests: clusterStopOf(run)?.guests ?? [],
    since: Math.max(run.startedAt, ...run.steps.map(({ endedAt }) => endedAt ?? 0)),
  }
}

/** Tracks the nodes that runs are stopping, as a rule input that is the same object as long as nothing has changed. */
export function createStoppingNodes(
  active: () => readonly RunRecord[],
  nowSec: () => number,
): (cluster: string) => StoppingNodes {
  const last = new Map<string, StoppingNodes>()
  return (cluster) => {
    const runs = active().filter((run) => run.cluster === cluster)
    const value = runs.flatMap((run) => (stopsCluster(run) ? shutDownBy(run, nowSec()) : stoppingIn(run)))
    const before = last.get(cluster)
    const incomplete = incompleteOf(runs)
    if (before && JSON.stringify([before.value, before.incomplete]) === JSON.stringify([value, incomplete]))
      return before
    const shutdowns = [
      ...(before?.shutdowns ?? []).filter(({ node }) => !value.some((entry) => entry.node === node)),
      ...runs
        .filter((run) => !stopsCluster(run))
        .flatMap((run) =>
          stoppingIn(run).flatMap(({ reboots, ...entry }) => (reboots ? [] : { ...entry, user: ownerOf(run) })),
        ),
    ]
    const now = {
      value,
      shutdowns,
      endedAt: before?.value.length ? nowSec() : before?.endedAt,
      incomplete,
      readAt: Math.max(0, ...value.map(({ since }) => since)),
      call: 'sent by Steward',
    }
    last.set(cluster, now)
    return now
  }
}
