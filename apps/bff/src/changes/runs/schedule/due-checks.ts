import PQueue from 'p-queue'
import type { Schedule } from '../../../data/store/tables/schedules.ts'
import { unixSeconds, type Clock } from '../../../runtime/clock.ts'
import type { Log } from '../../../runtime/log.ts'
import type { StartCheck, StartDecision } from './start-check.ts'

/** `wake` is called at least this often. A time that comes sooner gets a timer of its own. */
const wakeIntervalMs = 15_000

/** Checks each waiting schedule when its time has come, and passes the decision on. */
export function createDueChecks(
  { clock, log, check }: { clock: Clock; log: Log; check: StartCheck },
  schedules: ReadonlyMap<number, Schedule>,
  onDecision: (schedule: Schedule, decision: StartDecision) => Promise<unknown>,
) {
  const checks = new Map<number, Promise<void>>()
  /** Many recurring schedules may be due at the same minute, and each plan takes several requests. */
  const planning = new PQueue({ concurrency: 4 })
  let timer: { at: number; end: AbortController } | null = null
  let isStopped = false

  async function checkNow(schedule: Schedule) {
    const decide = async () => (isStopped ? null : check(schedule))
    const decision = await (schedule.recurring ? planning.add(decide) : decide())
    if (decision && !isStopped) await onDecision(schedule, decision)
  }

  function wakeAt(at: number) {
    const inMs = at * 1000 - clock.now()
    if (inMs > wakeIntervalMs || timer?.at === at) return
    timer?.end.abort()
    const own = { at, end: new AbortController() }
    timer = own
    void clock.sleep(inMs, own.end.signal).then(() => {
      if (timer !== own) return
      timer = null
      wake()
    })
  }

  function wake() {
    if (isStopped) return
    const now = unixSeconds(clock)
    let soonest = Infinity
    for (const schedule of schedules.values()) {
      const { status, recurring, window } = schedule
      if (status.kind === 'stopped' || recurring?.paused || checks.has(schedule.id)) continue
      if (window.from > now) soonest = Math.min(soonest, window.from)
      // A one-time schedule is checked before its time too, because it depends on its user's sign-in.
      if (recurring && window.from > now) continue
      const checking = checkNow(schedule)
        .catch((error: unknown) => log.error({ err: error, run: schedule.run }, 'a schedule could not be checked'))
        .finally(() => checks.delete(schedule.id))
      checks.set(schedule.id, checking)
    }
    wakeAt(soonest)
  }

  async function stop() {
    isStopped = true
    timer?.end.abort()
    await Promise.all(checks.values())
  }

  return { wake, stop }
}
