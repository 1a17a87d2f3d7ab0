import type { TranslatableMessage } from '@steward/contracts'
import { say } from '@steward/runbooks'
import type { Cluster } from '../../clusters/cluster.ts'
import type { SshAccessService } from '../../channel/service.ts'
import type { UpdateRecords } from './records.ts'

const aboutSsh = ['guest-update.no-ssh', 'guest-update.old-dispatcher']

type Kind = {
  query: 'guest-updates-enabled' | 'guest-applications-enabled'
  off: 'guest-update.not-enabled' | 'application.not-enabled'
  obstacleOf: (vmid: number) => TranslatableMessage | null | undefined
  save: (vmid: number, obstacle: TranslatableMessage | null) => Promise<void>
}

/** After a set-up, containers must not go on blaming SSH access until their next check. */
export async function refreshSshObstacles(
  cluster: Cluster,
  records: UpdateRecords,
  channel: SshAccessService,
): Promise<void> {
  const guests = [...(cluster.anyPoller()?.clusterState().guests.values() ?? [])]
  const ofPackages: Kind = {
    query: 'guest-updates-enabled',
    off: 'guest-update.not-enabled',
    obstacleOf: (vmid) => records.guest(cluster, vmid)?.obstacle,
    save: (vmid, obstacle) => records.forRun(cluster, null).saveCheck(vmid, { count: null, obstacle }),
  }
  const ofApplications: Kind = {
    query: 'guest-applications-enabled',
    off: 'application.not-enabled',
    obstacleOf: (vmid) => records.host(cluster, vmid)?.obstacle,
    save: (vmid, obstacle) => records.saveHost(cluster, vmid, { listing: null, obstacle }),
  }
  for (const { query, off, obstacleOf, save } of [ofPackages, ofApplications]) {
    const blocked = guests.filter(({ vmid }) => [...aboutSsh, off].includes(obstacleOf(vmid)?.key ?? ''))
    for (const [node, onNode] of Map.groupBy(blocked, (guest) => guest.node)) {
      const enabled = await channel.ask(cluster.record.id, node, { name: query })
      if (!enabled) continue
      for (const { vmid } of onNode) await save(vmid, enabled.output.trim() === 'yes' ? null : say(off, { node }))
    }
  }
}
