import type { RunLogEntry, RunReply } from '@steward/contracts'
import { formatClock, formatDateTime } from '../../format/index.ts'
import { type T, useLocale } from '../../messages/index.ts'
import { translateRunMessage, runDisplayState } from '../../runs/index.ts'
import { UntrustedText } from '../../ui/index.ts'

/** The run's own log: user, time and event. Lines are only ever added. */
export function RunLog({ run }: { run: RunReply }) {
  const { t, locale } = useLocale()
  const titles = new Map(run.steps.map((step) => [step.id, translateRunMessage(t, step.title)]))
  return (
    <ol className="text-sm">
      {run.log.map((entry, index) => (
        // oxlint-disable-next-line react/no-array-index-key -- the record is only added to, and its lines have no other name
        <li
          key={index}
          className="grid grid-cols-[4.75rem_minmax(0,1fr)] gap-x-3 border-t border-line py-1.25 wrap-anywhere first:border-t-0 sm:grid-cols-[4.75rem_minmax(0,1fr)_auto]"
        >
          <time className="text-ink-3" title={formatDateTime(entry.at, locale)}>
            {formatClock(entry.at, true)}
          </time>
          <span>
            {entry.step !== null && <span className="text-ink-2">{titles.get(entry.step) ?? entry.step}: </span>}
            <What entry={entry} t={t} hasFailed={runDisplayState(run) === 'failed'} />
          </span>
          <span className="text-ink-3 max-sm:col-start-2">
            <UntrustedText text={entry.user} max={80} />
          </span>
        </li>
      ))}
    </ol>
  )
}

const said = [
  'running',
  'succeeded',
  'failed',
  'partly',
  'cancelled',
  'undone',
  'given-up',
  'needs-attention',
  'paused-sign-in',
  'paused-root-sign-in',
  'paused-freeze',
  'paused-pve',
  'paused-person',
  'paused-confirmation',
  'paused-busy',
  'paused-time',
  'picked-up',
  'sent-again',
  'step-done',
  'step-skipped',
  'step-unanswered',
  'step-failed',
  'step-undone',
  'cancel',
  'retry',
  'undo',
  'undo-anyway',
  'give-up',
  'take-over',
  'start-now',
  'keep-time',
] as const
const wordOf = (text: string) => said.find((known) => known === text)

function What({ entry: { kind, text }, t, hasFailed }: { entry: RunLogEntry; t: T; hasFailed: boolean }) {
  const seconds = kind === 'state' && /^again-in-(\d+)$/.exec(text)?.[1]
  if (seconds) return t('run:log-again', { count: Number(seconds) })
  const word = kind === 'state' || kind === 'person' ? wordOf(text) : undefined
  // The log has the stored state, which is `partly` even if all child runs have failed.
  if (word === 'partly' && hasFailed) return t('run:log-all-failed')
  if (word) return t(`run:log-${word}`)
  if (kind === 'state' || kind === 'person') return <UntrustedText text={text} max={300} />
  return (
    <>
      <span className="text-ink-3">{t(`run:kind-${kind}`)} </span>
      <UntrustedText text={text === '' ? '–' : text} max={600} mono />
    </>
  )
}
