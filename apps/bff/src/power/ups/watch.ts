import type { InternalRuleInput } from '@steward/diagnostics'
import { isRehearsing } from '@steward/verdicts'
import type { StoredUps } from '../../data/store/tables/ups.ts'
import type { Cluster } from '../../clusters/cluster.ts'
import { unixSeconds, type Clock } from '../../runtime/clock.ts'
import type { AutomaticRuns } from './automatic-runs.ts'
import { readUps } from './nut-client.ts'
import { NutError } from './nut-protocol.ts'
import { advanceHistory, mayStartAgain, shutdownReasonOf } from './power-policy.ts'
import { findUnreachable } from './reachability.ts'
import { advanceRehearsal, checkAfterSec, failRehearsal } from './rehearsal.ts'
import { factsOf, type WatchedUps } from './status.ts'

// The four kinds of work that the monitor does for one UPS.

export type WorkDeps = {
  clock: Clock
  runs: AutomaticRuns
  wasSent: (cluster: string, problem: string) => Promise<boolean>
}

/** Each kind of work runs once at a time, and none waits for another: a plan can take long while a node is dead. */
export type Watch = WatchedUps & {
  busy: Set<'read' | 'act' | 'check' | 'rehearse'>
  saved: { ups: StoredUps; at: number }
  checkAgainAt: number
  startedAt: number
  pausedAt: number | null
  input?: InternalRuleInput['ups']
}

const checkEverySec = 86_400
const checkAgainSec = 600
/** A node that is still on this long after its shutdown was sent is told again. */
const repeatAfterSec = 300
const pausedSec = 30
/** Keeps a shutdown that fails at once from filling the list of changes. */
const startsApartSec = 20
const maxCharges = 120

const edit = (watch: Watch, values: Partial<StoredUps>) => void (watch.stored = { ...watch.stored, ...values })

export async function read(watch: Watch, { clock }: WorkDeps): Promise<void> {
  const { host, port, name, ip } = watch.stored
  const ask = (address: string) =>
    readUps({ host: address, port }, name).catch((error: unknown) => {
      if (error instanceof NutError) return error
      throw error
    })
  let answer = await ask(ip ?? host)
  if (answer instanceof NutError && ip !== null && ip !== host) answer = await ask(host)
  const now = unixSeconds(clock)
  const reading = answer instanceof NutError ? null : answer.reading
  const history = advanceHistory(watch.stored.history, reading, now)
  // The guests that run now decide how long the shutdown takes.
  if (history.outage && !watch.stored.history.outage) watch.checkAgainAt = -Infinity
  edit(watch, { history, ...(!(answer instanceof NutError) && { ip: answer.ip }) })
  Object.assign(watch, { reading, readAt: now, failure: answer instanceof NutError ? answer.reason : null })
  const reason = answer instanceof NutError ? answer.gap : answer.reading.gap
  // Silence does not show that the UPS protects again.
  if (reading || reason) watch.gap = reason ? { reason, since: watch.gap?.since ?? now } : null
  const percent = reading?.chargePercent ?? null
  if (!history.outage) watch.charges = []
  else if (percent !== null && percent !== watch.charges.at(-1)?.percent)
    watch.charges = [...watch.charges, { at: now, percent }].slice(-maxCharges)
  const { rehearsal } = watch.stored
  if (rehearsal && isRehearsing(rehearsal))
    edit(watch, { rehearsal: advanceRehearsal(rehearsal, { history, reading, now }) })
}

/** Starts the shutdown, or turns it back. */
export async function act(cluster: Cluster, watch: Watch, { runs }: WorkDeps): Promise<void> {
  const { automatic, history, rehearsal } = watch.stored
  const run = runs.current(cluster.record.id)
  const { outage } = history
  // A user who cancels wants to go on working, until the battery is low.
  if (run?.isCancelled && outage && !outage.isCancelled && outage.since <= run.startedAt)
    edit(watch, { history: { ...history, outage: { ...outage, isCancelled: true, isRequested: false } } })
  const facts = factsOf(watch)
  if (!facts || !automatic) return
  const { now } = facts
  const isStopping = run?.isAutomatic && run.phase === 'stopping'
  if (isStopping && run.offSince === null && mayStartAgain(facts)) return runs.cancel(cluster, automatic, run.id)
  const reason = shutdownReasonOf(facts)
  watch.pausedAt = run?.isPaused ? (watch.pausedAt ?? now) : null
  // A new plan leaves out a node that has stopped answering.
  const isStuck = now - (watch.pausedAt ?? now) >= pausedSec || now - (run?.offSince ?? now) >= repeatAfterSec
  const isUnderWay = run?.phase === 'off' || (isStopping && !isStuck)
  if (reason === null) return
  if (!isUnderWay) {
    if (Math.abs(now - watch.startedAt) < startsApartSec) return
    if (rehearsal && isRehearsing(rehearsal)) edit(watch, { rehearsal: failRehearsal(rehearsal, 'low', now) })
    const obstacle = await runs.start(cluster, automatic, reason)
    if (obstacle) return obstacle === 'no-answer' ? undefined : updateAutomatic(watch, { obstacle })
    Object.assign(watch, { startedAt: now, pausedAt: null })
  }
  const { forced } = watch.stored.history
  if (forced) edit(watch, { history: { ...watch.stored.history, forced: { ...forced, isHandled: true } } })
}

function updateAutomatic(watch: Watch, values: Partial<StoredUps['automatic']>) {
  const { automatic } = watch.stored
  if (automatic) edit(watch, { automatic: { ...automatic, ...values } })
}

/** Plans the shutdown with its token, to see that it would work and how long it would take. */
export async function check(cluster: Cluster, watch: Watch, { clock, runs }: WorkDeps): Promise<void> {
  const { automatic } = watch.stored
  const now = unixSeconds(clock)
  if (!automatic || runs.current(cluster.record.id) || now < watch.checkAgainAt) return
  const isDue = watch.checkAgainAt < 0 || automatic.obstacle || Math.abs(now - automatic.checkedAt) >= checkEverySec
  if (!isDue) return
  watch.checkAgainAt = now + checkAgainSec
  const result = await runs.check(cluster, automatic)
  if (result && watch.stored.automatic?.token === automatic.token) updateAutomatic(watch, { ...result, checkedAt: now })
}

export async function rehearse(cluster: Cluster, watch: Watch, { wasSent }: WorkDeps): Promise<void> {
  const before = watch.stored.rehearsal
  if (!before || !isRehearsing(before) || watch.readAt - (before.noticedAt ?? Infinity) < checkAfterSec) return
  const unreachable = before.unreachable ?? (await findUnreachable(cluster))
  const isNotified = before.isNotified || (await wasSent(cluster.record.id, 'ups-on-battery:cluster/ups'))
  const { rehearsal } = watch.stored
  if (rehearsal?.startedAt === before.startedAt && isRehearsing(rehearsal))
    edit(watch, { rehearsal: { ...rehearsal, unreachable, isNotified } })
}
