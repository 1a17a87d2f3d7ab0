import type { GuestDiagnosis } from '@steward/contracts'
import type { Clock } from '../../runtime/clock.ts'
import type { Cluster } from '../../clusters/cluster.ts'
import { fullAccess, type AccessFilter } from '../../pve/permissions/visibility.ts'
import type { PageMonitor } from '../web-checks/monitor.ts'
import { diagnosisRequestOf } from './cluster-request.ts'
import { callOptions } from './context.ts'
import { startDiagnosis } from './diagnose-guest.ts'

/** Leaves time to send a notification that waits ten seconds. */
const defaultLimitMs = 8000

type Sources = { cluster: Cluster; pages: Pick<PageMonitor, 'probeGuest'>; clock: Clock; limitMs?: number }

/**
 * Diagnoses a guest with Steward's token, and so runs nothing inside. Returns what is known after `limitMs`; null
 * without a token. `access` decides which other objects the result may name.
 */
export async function diagnoseUnattended(
  sources: Sources,
  vmid: string,
  access: AccessFilter = fullAccess,
): Promise<GuestDiagnosis | null> {
  const { cluster, clock, limitMs = defaultLimitMs } = sources
  const [clusterView, { token }] = [cluster.clusterViewWith(fullAccess), cluster.record]
  if (!clusterView || !token) return null
  const api = cluster.api({ kind: 'token', token })
  const stop = new AbortController()
  const deadline = clock.sleep(limitMs, stop.signal)
  try {
    const diagnosis = await startDiagnosis({
      ...diagnosisRequestOf({ ...sources, clusterView }, vmid),
      clusterView: { ...clusterView, view: { access } },
      api,
      permissions: (await api.call('accessPermissions', {}, callOptions)).data,
    })
    await Promise.race([diagnosis.finished, deadline])
    return await diagnosis.read()
  } finally {
    stop.abort()
  }
}
