import type { InternalRuleInput } from '@steward/diagnostics'
import { clusterStopOf, serverTraitsOf, type RunRecord, type StepRecord } from '@steward/runbooks'
import { ownerOf } from '../../users/access/actor.ts'

type StoppingNodes = InternalRuleInput['stoppingNodes']

/** The reboot or shutdown of a node that a step has sent. */
function stopSentBy(run: number, { intent }: StepRecord): StoppingNodes['value'] {
  if (intent?.act.kind !== 'pve') return []
  const { node, path, parameters } = intent.act
  if (node === null || path !== `/nodes/${node}/status`) return []
  return [{ run, node, reboots: parameters['command'] === 'reboot', since: intent.at }]
}

/** The nodes that a run is rebooting or shutting down now: the call was sent, and its result is not there yet. */
const stoppingIn = ({ id, state, steps }: RunRecord): StoppingNodes['value'] =>
  state === 'running' || state === 'paused'
    ? steps.flatMap((step) => (step.state === 'doing' ? stopSentBy(id, step) : []))
    : []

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

type Shutdowns = NonNullable<StoppingNodes['shutdowns']>

/** A new reboot or shutdown of a node replaces its last shutdown. Only those of single nodes name their user. */
const withStops = (shutdowns: Shutdowns, run: RunRecord, stops: StoppingNodes['value']): Shutdowns => [
  ...shutdowns.filter(({ node }) => !stops.some((stop) => stop.node === node)),
  ...stops.flatMap(({ reboots, ...stop }) => (reboots || stopsCluster(run) ? [] : { ...stop, user: ownerOf(run) })),
]

export type StoppingNodesTracker = {
  /** A rule input that is the same object as long as nothing has changed. */
  of: (cluster: string) => StoppingNodes
  /** A node can be off before the next poll has asked for the active runs. */
  noteEnd: (run: RunRecord) => void
}

/** Tracks the nodes that runs are stopping. */
export function createStoppingNodes(active: () => readonly RunRecord[], nowSec: () => number): StoppingNodesTracker {
  const last = new Map<string, StoppingNodes>()

  function of(cluster: string): StoppingNodes {
    const runs = active().filter((run) => run.cluster === cluster)
    const stopsOf = (run: RunRecord) => (stopsCluster(run) ? shutDownBy(run, nowSec()) : stoppingIn(run))
    const value = runs.flatMap(stopsOf)
    const before = last.get(cluster)
    const incomplete = incompleteOf(runs)
    if (before && JSON.stringify([before.value, before.incomplete]) === JSON.stringify([value, incomplete]))
      return before
    const now = {
      value,
      shutdowns: runs.reduce((shutdowns, run) => withStops(shutdowns, run, stopsOf(run)), before?.shutdowns ?? []),
      endedAt: before?.value.length ? nowSec() : before?.endedAt,
      incomplete,
      readAt: Math.max(0, ...value.map(({ since }) => since)),
      call: 'sent by Steward',
    }
    last.set(cluster, now)
    return now
  }

  return {
    of,
    noteEnd(run) {
      const stops = run.steps
        .flatMap((step) => (step.state === 'done' ? stopSentBy(run.id, step) : []))
        .filter(({ reboots }) => !reboots)
      if (stops.length === 0 || stopsCluster(run)) return
      const now = of(run.cluster)
      last.set(run.cluster, { ...now, shutdowns: withStops(now.shutdowns ?? [], run, stops) })
    },
  }
}
