import type { Cause, EvidenceLine } from '@steward/contracts'
import { describeCause } from './explain.ts'
import type { FoundCause } from './find-causes.ts'
import { matchJournalMessage } from './match-journal.ts'
import { localize, type Translations } from './text.ts'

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

type Texts = readonly [title: Translations, detail: Translations, remedy: Translations]

const endings = {
  fenced: [
    ['HA’s watchdog reset the node', 'HA 的看门狗重置了节点'],
    [
      'HA resets a node that has no quorum for a minute, or whose HA service hangs.',
      '节点失去仲裁一分钟或其 HA 服务卡住时，HA 会重置该节点。',
    ],
    [
      'Check the network of corosync at that time. A second link on another card and switch prevents most resets.',
      '请检查当时 corosync 使用的网络。在另一块网卡和交换机上添加第二条链路可避免大多数重置。',
    ],
  ],
  'shutdown-hung': [
    ['a requested shutdown did not finish', '请求的关机未能完成'],
    ['The journal ends in the middle of the shutdown.', '系统日志在关机过程中中断。'],
    [
      'The last lines of the journal show which guest or share the node was waiting for.',
      '系统日志的最后几行会显示节点当时在等待哪个客户机或共享。',
    ],
  ],
  'journal-ends': [
    ['power loss or freeze', '断电或死机'],
    ['The journal just ends, without a shutdown or a fatal error.', '系统日志突然中断，没有关机记录或致命错误。'],
    [
      'If other devices restarted too, it was the power, and a UPS helps. Otherwise check power supply, memory and temperature, and update the BIOS. A crash or a reset by HA can also lose its last lines.',
      '如果其他设备也重启了，则是供电问题，可使用 UPS。否则请检查电源、内存和温度，并更新 BIOS。内核崩溃或被 HA 重置时，最后几行日志也可能丢失。',
    ],
  ],
} satisfies Record<string, Texts>

const meanings: Readonly<Record<string, Translations>> = {
  request: ['a shutdown was requested', '收到关机请求'],
  'watchdog-late': ['HA stopped updating the watchdog', 'HA 停止更新看门狗'],
}
const lastLine: Translations = ['the last line before the boot', '启动前的最后一行']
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
  const [title, detail, remedy] = endings[plain]
  const cause = fault
    ? describeCause(fault)
    : {
        id: plain,
        isConclusive: isFenced,
        title: localize(title),
        detail: localize(detail),
        remedy: localize(remedy),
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
    const meaning = found ? describeCause(found).title : own && localize(own)
    return meaning ? [{ at, text: program === '' ? text : `${program}: ${text}`, meaning }] : []
  })
  const distinct = explained.filter(
    (line, at) => explained.findIndex(({ meaning }) => meaning.en === line.meaning.en) === at,
  )
  const first = distinct.find(({ text }) => fault && text.endsWith(fault.evidence)) ?? distinct[0]
  return distinct.filter((line, at) => line === first || at > distinct.length - maxLines)
}
