import type { Cause, EvidenceLine, LocalizedText } from '@steward/contracts'
import { describeCause } from './explain.ts'
import type { FoundCause } from './find-causes.ts'
import { matchJournalMessage } from './match-journal.ts'
import { localize } from './text.ts'

type Message = { at: number; program: string; text: string }

/** Messages that are no fault, but show how a boot has ended. */
const markers = [
  [
    'shutdown',
    'systemd',
    /^(?:Shutting down\.$|Reached target (?:(?:shutdown|final|reboot|poweroff)\.target|Shutdown\.$))/,
  ],
  ['shutdown', 'systemd-shutdown', /^(?:Syncing filesystems|Sending SIGTERM)/],
  ['request', 'systemd-logind', /^System is (?:rebooting|powering down|halting)/],
  ['watchdog-late', 'watchdog-mux', /^client (?:\(PID \d+\) )?watchdog is about to expire/],
  ['watchdog-late', 'pve-ha-lrm', /^status change active => lost_agent_lock$/],
  ['watchdog-fed', 'watchdog-mux', /^client (?:\(PID \d+\) )?watchdog was updated before expiring/],
  ['watchdog-fed', 'pve-ha-lrm', /^status change lost_agent_lock => active$/],
  ['watchdog-fed', 'pmxcfs', /^\[status\] notice: node has quorum$/],
] as const

const kindOf = ({ program, text }: Message): string | undefined =>
  markers.find(([, source, pattern]) => source === program && pattern.test(text))?.[0] ??
  matchJournalMessage(program, text)?.definition.id

/** HA's watchdog expires after a minute. What happened much earlier did not end the boot. */
const windowSec = 180

/** Of the last minutes of a boot: the last message of each known kind, and the very last one. */
export function lastMessagesOf<Entry extends Message>(boot: readonly Entry[]): Entry[] {
  const end = boot.at(-1)
  const recent = boot.filter(({ at }) => at >= (end?.at ?? 0) - windowSec)
  const kept = [...Map.groupBy(recent, kindOf)].flatMap(([kind, same]) =>
    // A hanging card repeats its message until the end, and the first one shows what came first.
    kind === undefined ? [] : same.slice(...(kind === 'nic-hang' ? [0, 1] : [-1])),
  )
  return recent.filter((message) => message === end || kept.includes(message))
}

const meanings: Readonly<Record<string, LocalizedText>> = {
  request: localize('line.request'),
  'watchdog-late': localize('line.watchdog-late'),
}
const lastLine = localize('line.last')
const kernelFailures = new Set(['kernel-panic', 'kernel-oops', 'cpu-lockup'])
const maxLines = 5

export type BootEnding = {
  kind: 'fenced' | 'kernel' | 'shutdown-hung' | 'journal-ends'
  cause: Cause
  /** The fault behind the ending, if the journal names one. */
  fault: FoundCause | null
  lines: EvidenceLine[]
}

/** Why a node has gone down, from `lastMessagesOf` its boot. Null for a requested shutdown, or without messages. */
export function explainBootEnding(messages: readonly Message[], { wasFenced = false } = {}): BootEnding | null {
  const kinds = messages.map(kindOf)
  const isFenced =
    kinds.includes('ha-watchdog-expired') ||
    (!kinds.includes('shutdown') &&
      (wasFenced || kinds.lastIndexOf('watchdog-late') > kinds.lastIndexOf('watchdog-fed')))
  const faults = messages.flatMap(({ program, text }) => matchJournalMessage(program, text) ?? [])
  const heat = faults.find(({ evidence }) => evidence.includes('critical temperature reached'))
  if (messages.length === 0 || (kinds.includes('shutdown') && !isFenced && !heat)) return null
  const fault =
    heat ??
    faults.find(({ definition: { id } }) => kernelFailures.has(id) || (isFenced && id.startsWith('nic-'))) ??
    null
  const plain = isFenced ? 'fenced' : kinds.includes('request') ? 'shutdown-hung' : 'journal-ends'
  const cause = fault
    ? describeCause(fault)
    : {
        id: plain,
        isConclusive: isFenced,
        title: localize(`${plain}.title`),
        detail: localize(`${plain}.detail`),
        remedy: localize(`${plain}.remedy`),
        commands: [],
        isGone: false,
      }
  return { kind: fault && !isFenced ? 'kernel' : plain, cause, fault, lines: timelineOf(messages, fault) }
}

function timelineOf(messages: readonly Message[], fault: FoundCause | null): EvidenceLine[] {
  const explained = messages.flatMap((message) => {
    const { at, program, text } = message
    const found = matchJournalMessage(program, text)
    const own = meanings[kindOf(message) ?? ''] ?? (message === messages.at(-1) ? lastLine : null)
    const meaning = found ? describeCause(found).title : own
    return meaning ? [{ at, text: program === '' ? text : `${program}: ${text}`, meaning }] : []
  })
  const distinct = explained.filter(
    (line, at) => explained.findIndex(({ meaning }) => meaning.en === line.meaning.en) === at,
  )
  const first = distinct.find(({ text }) => fault && text.endsWith(fault.evidence)) ?? distinct[0]
  return distinct.filter((line, at) => line === first || at > distinct.length - maxLines)
}
