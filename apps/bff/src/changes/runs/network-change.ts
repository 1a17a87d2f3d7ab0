import type { InternalRuleInput } from '@steward/diagnostics'
import type { Act, RunRecord } from '@steward/runbooks'

type NetworkChange = InternalRuleInput['networkChange']

const none: NetworkChange = { value: null, readAt: 0, call: 'sent by Steward' }

function mayCutOff(act: Act): boolean {
  if (act.kind === 'pve') return act.method === 'PUT' && act.path === `/nodes/${act.node}/network`
  if (act.kind === 'person') return false
  const { command } = act
  return command.name === 'corosync-replace' || (command.name === 'service-restart' && command.service === 'corosync')
}

/** Remembers each cluster's last write that can cut a node off, also after its run has ended. */
export function createNetworkChanges(active: () => readonly RunRecord[]): (cluster: string) => NetworkChange {
  const last = new Map<string, NetworkChange>()
  return (cluster) => {
    for (const { id, steps } of active().filter((run) => run.cluster === cluster))
      for (const { act, at } of steps.flatMap(({ intent }) => intent ?? []))
        if (act.kind !== 'person' && mayCutOff(act) && at > (last.get(cluster)?.readAt ?? 0))
          last.set(cluster, { ...none, value: { run: id, node: act.node, at }, readAt: at })
    return last.get(cluster) ?? none
  }
}
