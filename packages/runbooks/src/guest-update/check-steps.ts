import type { GuestNow, PveReader } from '../pve-reader.ts'
import { say } from '../say.ts'
import type { Step } from '../step.ts'
import { baselineOf, compareWithBaseline, hasGivenUp, isEmptyBaseline, type Sample, type Verdict } from './health.ts'
import { holdSec } from './order.ts'
import { hasWork, joinSome, type CheckId, type UpdateReport } from './report.ts'
import { takeSample } from './sample.ts'
import { addToReport, polled, reportOf, when, type Update } from './update-context.ts'

/** How long to wait for a guest that is booting or does not answer, before recording what there is. */
const recordSec = 120

export function recordStep(update: Update): Step {
  let first: Sample | null = null
  let since: number | null = null
  return {
    id: 'record',
    title: say('guest-update.step-record'),
    act: null,
    isNeeded: when(update, hasWork),
    verify: polled(async (pve) => {
      since ??= pve.now()
      const sample = await takeSample(update.guest, update.readings.webPage, pve)
      const isUsable = sample.health?.isBooting === false || pve.now() - since >= recordSec
      if (isUsable && first) {
        await addToReport(update, pve, { before: baselineOf(first, sample) })
        return null
      }
      first = isUsable ? sample : null
      return say('guest-update.recording')
    }),
    waitSec: 3 * recordSec,
    async remark(pve) {
      const { before } = await reportOf(update, pve)
      if (!before || isEmptyBaseline(before)) return say('guest-update.recorded-nothing')
      return update.readings.webPage !== null && before.webPage === null ? say('guest-update.page-down-before') : null
    },
    undo: 'nothing-to-undo',
  }
}

/** How long services may take to come back. */
const graceSec = { running: 180, booting: 300, givenUp: 30 }

type Watch = { since: number; worksSince: number | null }

/** Adds a look to a check. Returns the verdict once there is one: a guest that keeps failing in between is broken. */
export function judge(watch: Watch, seen: Verdict, { now, grace }: { now: number; grace: number }): Verdict | null {
  watch.worksSince = seen.kind === 'works' ? (watch.worksSince ?? now) : null
  if (watch.worksSince !== null) return now - watch.worksSince >= holdSec ? seen : null
  return now - watch.since >= grace ? seen : null
}

const wasStoppedByTask = async (guest: GuestNow, pve: PveReader): Promise<boolean> =>
  /^(?:qm|vz|ha)(?:stop|shutdown|suspend)$/.test((await pve.guest.lastTask(guest))?.type ?? '')

export function checkStep(update: Update, id: CheckId, isNeeded: (report: UpdateReport) => boolean): Step {
  let watch: Watch | null = null
  /** A guest that has been up since its boot, and is off now, was probably shut down on purpose. */
  let hasAnswered = false

  async function look(report: UpdateReport, pve: PveReader): Promise<Verdict | null> {
    const { before } = report
    if (!before || isEmptyBaseline(before)) return { kind: 'nothing-recorded' }
    const guest = await pve.guest.find(update.guest.vmid)
    if (!guest) return { kind: 'unknown' }
    // A backup may freeze or pause the guest, which says nothing about the update.
    if (guest.lock !== null) return (watch = null)
    const sample = guest.status === 'running' ? await takeSample(guest, before.webPage, pve) : null
    hasAnswered ||= sample?.health?.isBooting === false
    const isLeftOff = !sample && report.hasTriedBoot && !hasAnswered && !(await wasStoppedByTask(guest, pve))
    const off: Verdict = isLeftOff ? { kind: 'broken', lost: [guest.name] } : { kind: 'unknown' }
    const phase = !sample || hasGivenUp(before, sample) ? 'givenUp' : report.hasTriedBoot ? 'booting' : 'running'
    watch ??= { since: pve.now(), worksSince: null }
    return judge(watch, sample ? compareWithBaseline(before, sample) : off, { now: pve.now(), grace: graceSec[phase] })
  }

  return {
    id,
    title: say(`guest-update.step-${id}`),
    act: null,
    isNeeded: when(update, isNeeded),
    verify: polled(async (pve) => {
      const report = await reportOf(update, pve)
      const verdict = await look(report, pve)
      if (verdict === null) return say('guest-update.checking')
      await addToReport(update, pve, { verdicts: { ...report.verdicts, [id]: verdict } })
      return null
    }),
    waitSec: 2 * 3600,
    optional: true,
    async remark(pve) {
      const verdict = (await reportOf(update, pve)).verdicts[id]
      if (verdict?.kind === 'broken') return say('guest-update.lost', { names: joinSome(verdict.lost) })
      return verdict?.kind === 'works' ? null : say('guest-update.not-checked')
    },
    undo: 'nothing-to-undo',
  }
}
