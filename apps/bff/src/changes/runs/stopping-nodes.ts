import type { InternalRuleInput } from '@steward/diagnostics'
import type { RunRecord } from '@steward/runbooks'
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

/** Tracks the nodes that runs are stopping, as a rule input that is the same object as long as nothing has changed. */
export function createStoppingNodes(active: () => readonly RunRecord[]): (cluster: string) => StoppingNodes {
  const last = new Map<string, StoppingNodes>()
  return (cluster) => {
    const runs = active().filter((run) => run.cluster === cluster)
    const value = runs.flatMap(stoppingIn)
    const before = last.get(cluster)
    if (before && JSON.stringify(before.value) === JSON.stringify(value)) return before
    const shutdowns = [
      ...(before?.shutdowns ?? []).filter(({ node }) => !value.some((entry) => entry.node === node)),
      ...runs.flatMap((run) =>
        stoppingIn(run).flatMap(({ reboots, ...entry }) => (reboots ? [] : { ...entry, user: ownerOf(run) })),
      ),
    ]
    const now = { value, shutdowns, readAt: Math.max(0, ...value.map(({ since }) => since)), call: 'sent by Steward' }
    last.set(cluster, now)
    return now
  }
}
