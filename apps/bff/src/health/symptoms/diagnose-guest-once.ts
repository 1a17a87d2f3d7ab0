import type { GuestDiagnosis } from '@steward/contracts'
import type { PveApi } from '@steward/pve-client'
import type { Clock } from '../../runtime/clock.ts'
import { emptyObservations } from '../problems/observations.ts'
import { newInputCache, ruleInputsOf } from '../problems/rule-inputs.ts'
import { fullAccess } from '../../pve/permissions/visibility.ts'
import type { ReadingsSource } from '../../pve/readers/cluster-poller.ts'
import { startDiagnosis } from './diagnose-guest.ts'

/** For the command line, which has read the cluster with the user's own token, and knows no confirmed web pages. */
export async function diagnoseGuestOnce(
  source: ReadingsSource,
  api: PveApi,
  vmid: string,
  clock: Clock,
): Promise<GuestDiagnosis> {
  const diagnosis = await startDiagnosis({
    api,
    vmid,
    clock,
    permissions: (await api.call('accessPermissions', {})).data,
    inputs: ruleInputsOf(source, emptyObservations, newInputCache()),
    clusterView: {
      poller: source,
      view: { access: fullAccess },
      diagnosis: { lockSince: () => null },
      status: () => source.clusterState(),
    },
  })
  // The clock's sleep between two samples does not keep a process alive.
  const keepAlive = setInterval(() => undefined, 60_000)
  await diagnosis.finished
  clearInterval(keepAlive)
  return diagnosis.read()
}
