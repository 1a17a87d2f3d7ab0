import type { NotificationStore, StoredTarget } from '../../data/store/tables/notifications.ts'
import { seconds, type Clock } from '../../runtime/clock.ts'
import type { Message } from './compose.ts'
import { NotDelivered } from './deliver.ts'
import { againIn, newReporting, type LinkOf, type Recipient } from './recipient.ts'
import { composeReport, reportMonth, type Report } from './report.ts'

type Deps = {
  clock: Clock
  store: NotificationStore
  reports: (choices: StoredTarget['choices']) => Promise<Report[]>
  linkOf: LinkOf
  hand: (recipient: Recipient, message: Message) => Promise<string | NotDelivered>
}

/** A service that refuses a report will not accept it later; one that does not respond is tried for some hours. */
const mostRefusals = 3
const mostTries = 20
const setBackMs = 62 * 86_400_000

/** Sends the monthly reports, one attempt at a time, because alerts must not wait for them. */
export function createReporter({ clock, store, reports, hand, linkOf }: Deps) {
  return async function report(recipient: Recipient): Promise<void> {
    const { id: target, choices, reporting } = recipient
    const month = reportMonth(clock.now())
    if (reporting.month === month || clock.monotonic() < reporting.againMs) return
    const last = await store.reported(target)
    // A new target gets its first report at the end of the month.
    const found = last === null || last >= month ? [] : await reports(choices)
    const next = found.find(({ id }) => !reporting.done.has(id))
    if (next) return send(recipient, next)
    // A clock that was set back across the end of a month must not repeat its report. One that was far ahead must not
    // silence all reports until then.
    const wasJustSent = last !== null && last > month && last <= reportMonth(clock.now() + setBackMs)
    if (!wasJustSent) await store.noteReported(target, month)
    recipient.reporting = newReporting(month)
  }

  async function send(recipient: Recipient, found: Report) {
    const { id: target, choices, reporting } = recipient
    const message = await composeReport(found, choices.locale, linkOf(recipient))
    const answer = await hand(recipient, message)
    const tries = reporting.tries + 1
    const attempt = { id: reporting.entry, target, title: message.title, tries, at: seconds(clock) }
    if (answer instanceof NotDelivered) {
      reporting.entry = await store.note({ ...attempt, state: 'failed', answer: answer.message }, null)
      await store.noteFailedReport(target, reporting.entry)
      const refusals = reporting.refusals + (answer.trouble === 'form' || answer.trouble === 'refused' ? 1 : 0)
      Object.assign(reporting, { tries, refusals, againMs: clock.monotonic() + againIn(tries) })
      if (refusals < mostRefusals && tries < mostTries) return
    } else await store.note({ ...attempt, state: 'sent', answer }, null)
    reporting.done.add(found.id)
    Object.assign(reporting, { entry: null, tries: 0, refusals: 0, againMs: 0 })
  }
}
