import type { RecoveryPlan } from '@steward/contracts'
import { describeRecovery } from '@steward/runbooks'
import { reachOf } from '@steward/verdicts'
import type { Cluster } from '../clusters/cluster.ts'
import { guestsOf } from './saved-settings/read-settings.ts'
import { AppError } from '../runtime/app-error.ts'
import { copiesOn } from '../changes/runs/reader/disks.ts'

/** From the settings that a rebuild would use, so it also works while the node is down. */
export async function readRecoveryPlan(cluster: Cluster, node: string): Promise<Omit<RecoveryPlan, 'copy'>> {
  const { installations } = cluster
  const saved = await installations.toRebuild(node, false)
  if (!saved) throw new AppError('not-found', `The settings of ${node} have not been saved yet.`)
  const poller = cluster.sharedPoller()
  const known = installations.of(node)
  const isCurrent = saved.installation === known?.id && known.sightedAt === null
  if (!isCurrent || !poller || !reachOf(poller.clusterState().nodes.get(node)).isMember)
    return { ...(await describeRecovery(saved)), isFormer: !isCurrent }
  const [guests, copiesOf] = [guestsOf(poller, node), copiesOn(node, { poller })]
  const plan = await describeRecovery(saved, (vmid) => {
    const row = poller.clusterState().guests.get(String(vmid))
    const backups = guests.find((guest) => guest.vmid === vmid)?.backups
    return row && backups ? { ...copiesOf(row), backups } : {}
  })
  return { ...plan, isFormer: false }
}
