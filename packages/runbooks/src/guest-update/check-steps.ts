import type { GuestNow, PveReader } from '../pve-reader.ts'
import { say } from '../say.ts'
import type { Step } from '../step.ts'
import { baselineOf, compareWithBaseline, hasGivenUp, isEmptyBaseline, type Sample, type Verdict } from './health.ts'
import { holdSec } from './order.ts'
import { hasWork, joinSome, type CheckId, type UpdateReport } from './report.ts'
import { addToReport, polled, reportOf, when, type Update } from './update-context.ts'

export async function takeSample(guest: GuestNow, webPage: string | null, pve: PveReader): Promise<Sample> {
  const [health, answers] = await Promise.all([
    pve.guestUpdate.health(guest),
    webPage !== null && pve.guestUpdate.answers(webPage),
  ])
  return { health, webPage: answers ? webPage : null }
}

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

export function checkStep(update: Update, id: CheckId, isNeeded: (report: UpdateReport) => boolean): Step {
  let watch: Watch | null = null

  async function look(report: UpdateReport, pve: PveReader): Promise<Verdict | null> {
    const { before } = report
    if (!before || isEmptyBaseline(before)) return { kind: 'nothing-recorded' }
    const guest = await pve.guest.find(update.guest.vmid)
    if (!guest) return { kind: 'unknown' }
    // A backup may freeze or pause the guest, which says nothing about the update.
    if (guest.lock !== null) return (watch = null)
    const hasBooted = report.wasRebooted || report.wasRestarted
    // Unless Steward has restarted it, a guest that is off may have been shut down on purpose.
    const off: Verdict = hasBooted ? { kind: 'broken', lost: [guest.name] } : { kind: 'unknown' }
    const sample = guest.status === 'running' ? await takeSample(guest, before.webPage, pve) : null
    const phase = sample && hasGivenUp(before, sample) ? 'givenUp' : hasBooted ? 'booting' : 'running'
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
