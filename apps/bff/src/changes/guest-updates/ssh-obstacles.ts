import { say } from '@steward/runbooks'
import type { Cluster } from '../../pve/clusters/cluster.ts'
import type { SshAccessService } from '../channel/service.ts'
import type { UpdateRecords } from './records.ts'

const aboutSsh = new Set(['guest-update.no-ssh', 'guest-update.old-dispatcher', 'guest-update.not-enabled'])

/** After a set-up, containers must not go on blaming SSH access until their next check. */
export async function refreshSshObstacles(
  cluster: Cluster,
  records: UpdateRecords,
  channel: SshAccessService,
): Promise<void> {
  const guests = [...(cluster.anyPoller()?.clusterState().guests.values() ?? [])]
  const blocked = guests.filter(({ vmid }) => aboutSsh.has(records.guest(cluster, vmid)?.obstacle?.key ?? ''))
  for (const [node, onNode] of Map.groupBy(blocked, (guest) => guest.node)) {
    const enabled = await channel.ask(cluster.record.id, node, { name: 'guest-updates-enabled' })
    if (!enabled) continue
    const obstacle = enabled.output.trim() === 'yes' ? null : say('guest-update.not-enabled', { node })
    for (const { vmid } of onNode) await records.forRun(cluster, null).saveCheck(vmid, { count: null, obstacle })
  }
}
