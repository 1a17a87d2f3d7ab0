import { isRehearsing } from '@steward/verdicts'
import type { AutomaticShutdown, StoredUps } from '../../data/store/tables/ups.ts'
import type { Cluster } from '../../clusters/cluster.ts'
import { AppError } from '../../runtime/app-error.ts'
import { unixSeconds, type Clock } from '../../runtime/clock.ts'
import type { Actor } from '../../users/access/actor.ts'
import type { AutomaticRuns } from './automatic-runs.ts'
import type { UpsMonitor } from './monitor.ts'
import { waitLongerSec } from './power-policy.ts'
import { beginRehearsal } from './rehearsal.ts'

export type UpsAction = 'shut-down-now' | 'wait-longer' | 'rehearse' | 'end-rehearsal'

type Deps = { clock: Clock; monitor: UpsMonitor; runs: AutomaticRuns }

export const refusal = (key: 'ups-not-read' | 'ups-not-now' | 'ups-not-ready' | 'ups-needs-token', message: string) =>
  new AppError('bad-input', message, { reason: { key } })

/** How a user's action changes the stored UPS. Throws if the action is not possible now. */
export async function changeFor(
  actor: Actor,
  action: UpsAction,
  deps: Deps,
): Promise<(stored: StoredUps) => Partial<StoredUps>> {
  const { monitor } = deps
  const automatic = monitor.stored(actor.cluster.record.id)?.automatic
  const status = monitor.status(actor.cluster.record.id)
  const isPossible = {
    'shut-down-now': status?.outage,
    'wait-longer': status?.outage?.canWait,
    rehearse: status?.reading?.source === 'mains' && !status.automatic?.run,
    'end-rehearsal': status && isRehearsing(status.rehearsal),
  }[action]
  if (!automatic || !isPossible) throw refusal('ups-not-now', 'The state of the UPS does not allow this now.')
  if (action === 'end-rehearsal') return () => ({ rehearsal: null })
  if (action !== 'rehearse')
    return ({ history }) => {
      const { outage } = history
      const values =
        action === 'wait-longer' ? { extraSec: (outage?.extraSec ?? 0) + waitLongerSec } : { isRequested: true }
      return { history: { ...history, outage: outage && { ...outage, ...values } } }
    }
  const obstacle = await checkNow(actor.cluster, automatic, deps)
  if (obstacle === null) return () => ({ rehearsal: beginRehearsal(unixSeconds(deps.clock)) })
  throw refusal('ups-not-ready', `The automatic shutdown would not work: ${obstacle?.detail ?? 'PVE does not answer'}`)
}

/** Does the daily check of the token ahead of time, and saves its result. Undefined if PVE does not answer. */
export async function checkNow(
  cluster: Cluster,
  automatic: AutomaticShutdown,
  { clock, monitor, runs }: Deps,
): Promise<AutomaticShutdown['obstacle'] | undefined> {
  const result = await runs.check(cluster, automatic)
  if (!result) return undefined
  await monitor.change(cluster.record.id, (stored) =>
    stored?.automatic?.token === automatic.token
      ? { ...stored, automatic: { ...stored.automatic, ...result, checkedAt: unixSeconds(clock) } }
      : stored,
  )
  return result.obstacle
}
