import { propertiesOf } from '@steward/contracts'
import type { RunRecord } from '@steward/runbooks'
import type { Viewer } from '../../users/access/actor.ts'

type Run = Pick<RunRecord, 'id' | 'guests'>

/** Whether the guest that a run knew under this VMID is no longer the one that has it. */
export function isFormerGuest({ id, guests }: Run, vmid: string, { cluster, clusterView }: Viewer): boolean {
  const seen = guests?.[vmid]
  return seen
    ? cluster.identities.isReplaced(clusterView.poller, vmid, { seen })
    : id <= cluster.identities.originOf(vmid).lastRun
}

/** Whether any of a run's guests is. What the run offers would then act on the wrong one. */
export function hasFormerGuest(record: Run & Pick<RunRecord, 'input'>, viewer: Viewer): boolean {
  const { vmid } = propertiesOf(record.input)
  const vmids = Object.keys(record.guests ?? {})
  return (vmids.length === 0 && typeof vmid === 'number' ? [String(vmid)] : vmids).some((id) =>
    isFormerGuest(record, id, viewer),
  )
}
