import type { NotificationStore, StoredTarget } from '../../data/store/tables/notifications.ts'
import { unixSeconds, type Clock } from '../../runtime/clock.ts'
import type { NotificationMessage } from './compose.ts'
import { DeliveryError } from './deliver.ts'
import { retryDelayMs, newReportProgress, type LinkBaseResolver, type Recipient } from './recipient.ts'
import { composeMonthlyReport, dueReportMonth, type MonthlyReport } from './report.ts'

type Deps = {
  clock: Clock
  store: NotificationStore
  reports: (choices: StoredTarget['choices']) => Promise<MonthlyReport[]>
  linkOf: LinkBaseResolver
  hand: (recipient: Recipient, message: NotificationMessage) => Promise<string | DeliveryError>
}

/** A service that refuses a report will not accept it later; one that does not respond is tried for some hours. */
const maxRefusals = 3
const maxTries = 20
const setBackMs = 62 * 86_400_000

/** Sends the monthly reports, one attempt at a time, because alerts must not wait for them. */
export function createMonthlyReporter({ clock, store, reports, hand, linkOf }: Deps) {
  return async function report(recipient: Recipient): Promise<void> {
    const { id: target, choices, reporting } = recipient
    const month = dueReportMonth(clock.now())
    if (reporting.month === month || clock.monotonic() < reporting.againMs) return
    const last = await store.reported(target)
    // A new target gets its first report at the end of the month.
    const found = last === null || last >= month ? [] : await reports(choices)
    const next = found.find(({ id }) => !reporting.done.has(id))
    if (next) return send(recipient, next)
    // A clock that was set back across the end of a month must not repeat its report. One that was far ahead must not
    // silence all reports until then.
    const wasJustSent = last !== null && last > month && last <= dueReportMonth(clock.now() + setBackMs)
    if (!wasJustSent) await store.noteReported(target, month)
    recipient.reporting = newReportProgress(month)
  }

  async function send(recipient: Recipient, found: MonthlyReport) {
    const { id: target, choices, reporting } = recipient
    const message = await composeMonthlyReport(found, choices.locale, linkOf(recipient))
    const answer = await hand(recipient, message)
    const tries = reporting.tries + 1
    const attempt = { id: reporting.entry, target, title: message.title, tries, at: unixSeconds(clock) }
    if (answer instanceof DeliveryError) {
      reporting.entry = await store.note({ ...attempt, state: 'failed', answer: answer.message }, null)
      await store.noteFailedReport(target, reporting.entry)
      const refusals = reporting.refusals + (answer.trouble === 'form' || answer.trouble === 'refused' ? 1 : 0)
      Object.assign(reporting, { tries, refusals, againMs: clock.monotonic() + retryDelayMs(tries) })
      if (refusals < maxRefusals && tries < maxTries) return
    } else await store.note({ ...attempt, state: 'sent', answer }, null)
    reporting.done.add(found.id)
    Object.assign(reporting, { entry: null, tries: 0, refusals: 0, againMs: 0 })
  }
}
