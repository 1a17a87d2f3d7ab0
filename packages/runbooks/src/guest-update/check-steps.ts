import type { GuestNow, PveReader } from '../pve-reader.ts'
import type { Baseline, Verdict, CheckId, UpdateReport } from '../reader/guest-update.ts'
import { say } from '../say.ts'
import type { Step } from '../step.ts'
import { baselineOf, hasGivenUp, hasOnlyWebErrors, isEmptyBaseline, type Sample } from './health.ts'
import { followGuest, nodeOutput, waitingForNode } from './interruptions.ts'
import { holdSec } from './order.ts'
import { hasWork, joinSome, servicesAmong } from './report.ts'
import { judgeSample, wholeGuest, type Scope } from './sample.ts'
import { addToReport, polled, reportOf, when, type Update } from './update-context.ts'

/** How long to wait for a guest that is booting or does not answer, before recording what there is. */
const recordSec = 120

export function recordStep(update: Update, scope: Scope = wholeGuest): Step {
  let first: Sample | null = null
  let since: number | null = null
  return {
    id: 'record',
    title: say('guest-update.step-record'),
    act: null,
    isNeeded: when(update, hasWork),
    verify: polled(async (pve) => {
      since ??= pve.now()
      const sample = await scope.sample(update.guest, update.readings.webPage, pve)
      const isUsable = sample.health?.isBooting === false || pve.now() - since >= recordSec
      if (isUsable && first) {
        await addToReport(update, pve, scope.withBaseline(baselineOf(first, sample), await reportOf(update, pve)))
        return null
      }
      first = isUsable ? sample : null
      return say('guest-update.recording')
    }),
    waitSec: 3 * recordSec,
    async remark(pve) {
      const before = scope.baselineIn(await reportOf(update, pve))
      if (!before || isEmptyBaseline(before)) return say('guest-update.recorded-nothing')
      if (update.readings.webPage !== null && before.webPage === null) return say('guest-update.page-down-before')
      if (scope !== wholeGuest) return null
      if (!before.network) return say('guest-update.network-not-checked')
      return before.webPorts ? null : say('guest-update.web-not-checked')
    },
    undo: 'nothing-to-undo',
  }
}

/** How long services may take to come back. Docker runs a container's first health check after a whole interval. */
const graceSec = { running: 180, booting: 300, givenUp: 30, starting: 660 }
/** How long a web server may answer with nothing but errors, while all services run. */
const webErrorSec = 60
/** A check that resumes after a restart of Steward does not decide by its first look. */
const shortestWatchSec = 15

type Watch = { since: number; worksSince: number | null }

/** Adds a look to a check. Returns the verdict once there is one: a guest that keeps failing in between is broken. */
export function judge(
  watch: Watch,
  seen: Verdict,
  { now, grace, hold = holdSec }: { now: number; grace: number; hold?: number },
): Verdict | null {
  watch.worksSince = seen.kind === 'works' ? (watch.worksSince ?? now) : null
  if (watch.worksSince !== null) return now - watch.worksSince >= hold ? seen : null
  return now - watch.since >= grace ? seen : null
}

const wasStoppedByTask = async (guest: GuestNow, pve: PveReader): Promise<boolean> =>
  /^(?:qm|vz|ha)(?:stop|shutdown|suspend)$/.test((await pve.guest.lastTask(guest))?.type ?? '')

function phaseOf(before: Baseline, sample: Sample | null, seen: Verdict): keyof typeof graceSec | null {
  if (!sample || hasGivenUp(before, sample)) return 'givenUp'
  return seen.kind === 'unknown' && sample.health?.containers?.some(({ isStarting }) => isStarting) ? 'starting' : null
}

export function checkStep(
  update: Update,
  id: CheckId,
  isNeeded: (report: UpdateReport) => boolean,
  scope: Scope = wholeGuest,
): Step {
  let watch: (Watch & { resumedAt: number; errorsSince: number | null }) | null = null
  /** A guest that has been up since its boot, and is off now, was probably shut down on purpose. */
  let hasAnswered = false
  let lost: readonly string[] = []
  const namesOf = (names: readonly string[]) =>
    joinSome(scope === wholeGuest || id !== 'check' ? names : servicesAmong(names))

  async function resumeWatch(report: UpdateReport, pve: PveReader) {
    const since = report.watch?.check === id ? Math.min(report.watch.since, pve.now()) : pve.now()
    await addToReport(update, pve, { watch: { check: id, since } })
    return { since, worksSince: null, errorsSince: null, resumedAt: pve.now() }
  }

  async function verdictIfOff(guest: GuestNow, report: UpdateReport, pve: PveReader): Promise<Verdict> {
    const isLeftOff =
      report.hasTriedBoot && !hasAnswered && !report.interruption && !(await wasStoppedByTask(guest, pve))
    return isLeftOff ? { kind: 'broken', lost: [guest.name] } : { kind: 'unknown' }
  }

  async function look(report: UpdateReport, pve: PveReader): Promise<Verdict | null> {
    const before = scope.baselineIn(report)
    if (!before || isEmptyBaseline(before)) return { kind: 'nothing-recorded' }
    const guest = await followGuest(update, pve)
    if (!guest) return { kind: 'unknown' }
    // A backup may freeze or pause the guest, which says nothing about the update.
    if (guest === 'busy' || guest.lock !== null) {
      if (report.watch) await addToReport(update, pve, { watch: null })
      return (watch = null)
    }
    const sample = guest.status === 'running' ? await scope.sample(guest, before.webPage, pve) : null
    hasAnswered ||= sample?.health?.isBooting === false
    const hasBooted = report.hasTriedBoot || guest.uptime < pve.now() - (report.savedAt ?? pve.now())
    const seen = await (sample
      ? judgeSample(guest, { before, sample, hasBooted }, pve)
      : verdictIfOff(guest, report, pve))
    lost = seen.kind === 'broken' && sample?.health?.isBooting === false ? seen.lost : []
    watch ??= await resumeWatch(report, pve)
    const now = pve.now()
    watch.errorsSince = sample && hasOnlyWebErrors(before, sample) ? (watch.errorsSince ?? now) : null
    const phase = phaseOf(before, sample, seen) ?? (hasBooted ? 'booting' : 'running')
    const speed = pve.guestUpdate.watchSpeed ?? 1
    const grace =
      now - (watch.errorsSince ?? now) >= webErrorSec ? 0 : graceSec[phase] / (phase === 'givenUp' ? speed : 1)
    const verdict = judge(watch, seen, { now, grace, hold: holdSec / speed })
    if (!verdict || now - watch.resumedAt < shortestWatchSec / speed) return null
    // The node may have begun to shut down while the sample was taken.
    return verdict.kind !== 'works' && (await followGuest(update, pve)) === 'busy' ? (watch = null) : verdict
  }

  async function verify(pve: PveReader) {
    const report = await reportOf(update, pve)
    const verdict = await look(report, pve)
    if (verdict === null) return say('guest-update.checking')
    await addToReport(update, pve, {
      verdicts: { ...report.verdicts, [id]: verdict },
      verdictTimes: { ...report.verdictTimes, [id]: watch?.worksSince ?? pve.now() },
      watch: null,
    })
    return null
  }

  return {
    id,
    title: say(`guest-update.step-${id}`),
    act: null,
    isNeeded: when(update, isNeeded),
    verify: polled(waitingForNode(update, verify)),
    progress: () => (lost.length > 0 ? say('guest-update.lost', { names: namesOf(lost) }) : null),
    waitSec: 2 * 3600,
    optional: true,
    outputs: nodeOutput(update),
    async remark(pve) {
      const verdict = (await reportOf(update, pve)).verdicts[id]
      if (verdict?.kind === 'broken') return say('guest-update.lost', { names: namesOf(verdict.lost) })
      if (verdict?.kind === 'unknown' && verdict.undecided)
        return say('guest-update.undecided', { names: joinSome(verdict.undecided) })
      return verdict?.kind === 'works' ? null : say('guest-update.not-checked')
    },
    undo: 'nothing-to-undo',
  }
}
