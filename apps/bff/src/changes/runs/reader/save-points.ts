import { readSavePoint } from '@steward/runbooks'
import type { RunStore } from '../../../data/store/tables/runs.ts'
import type { ClusterView } from '../../../clusters/views.ts'

/**
 * The save points that this installation has made in a cluster, whether or not their snapshots still exist. Guests
 * whose VMID has passed to another one are left out.
 */
export const storedSavePoints = async (
  store: Pick<RunStore, 'ofRunbooks'>,
  cluster: string,
  { originOf }: Pick<ClusterView, 'originOf'>,
) =>
  (await store.ofRunbooks(['save-point'])).flatMap((record) => {
    const stored = record.cluster === cluster && readSavePoint(record)
    if (!stored) return []
    const isOwn = (vmid: number) => record.id > originOf(String(vmid)).lastRun
    return { ...stored, vmids: stored.vmids.filter(isOwn), running: stored.running.filter(isOwn) }
  })
