import { addedOrRemoved, type GuestRow, type ObjectVersion, type HistoryEvent, type TaskRow } from '@steward/contracts'
import { guestNames, nameInTask } from '../../cluster/index.ts'
import { sizeQuantity } from '../../format/index.ts'
import type { T } from '../../messages/index.ts'
import { sanitizeInlineName } from '../../ui/index.ts'
import { changeTimeOf, describeChangedSettings, shownChanges } from '../../versions/index.ts'

/** Something that has happened, from one of three sources. */
export type RecentEvent = { at: number; user: string | null } & (
  | { version: ObjectVersion }
  | { task: TaskRow }
  | { change: HistoryEvent }
)

const verbs = [
  'start',
  'stop',
  'shutdown',
  'reboot',
  'snapshot',
  'delsnapshot',
  'rollback',
  'migrate',
  'restore',
  'clone',
] as const
const verbOf = ({ type }: TaskRow) =>
  verbs.find((verb) => type === `qm${verb}` || type === `vz${verb}` || type === `qmi${verb.slice(2)}`)
/**
 * Routine tasks are omitted: consoles fail whenever their window is closed early, and backups have their own summary.
 */
const isRoutine = ({ type }: TaskRow) => /^(vnc|spice|termproxy|vzdump$)/.test(type)

/** Steward sees the result of a task this much later at most. */
const seenWithinSec = 300

type Sources = {
  versions: readonly ObjectVersion[]
  tasks: readonly TaskRow[]
  changes: readonly HistoryEvent[]
}

/** Newest first. Omits what another entry explains: a task's change of state, a reboot's start. */
export function mergeRecentEvents({ versions, tasks, changes }: Sources, since: number): RecentEvent[] {
  const isNear = (task: TaskRow, id: string, at: number) =>
    task.subject === id && at >= task.startedAt && at <= (task.endedAt ?? at) + seenWithinSec
  const reboots = tasks.filter((task) => verbOf(task) === 'reboot')
  const listed = tasks
    .filter(
      (task) => !task.unconfirmed && (verbOf(task) !== undefined || (task.state === 'failed' && !isRoutine(task))),
    )
    .filter(
      (task) =>
        verbOf(task) !== 'start' ||
        task.state === 'failed' ||
        !reboots.some((reboot) => isNear(reboot, task.subject, task.startedAt)),
    )
  const isExplained = ({ kind, id, at, what }: HistoryEvent) =>
    kind === 'guest' && what !== 'new' && what !== 'gone' && listed.some((task) => isNear(task, id, at))
  return [
    ...versions.map((version) => ({
      at: changeTimeOf(version),
      user: version.by?.user ?? version.partlyBy?.[0]?.user ?? null,
      version,
    })),
    ...listed.map((task) => ({ at: task.startedAt, user: task.user, task })),
    ...changes.filter((change) => !isExplained(change)).map((change) => ({ at: change.at, user: null, change })),
  ]
    .filter(({ at }) => at >= since)
    .toSorted((a, b) => b.at - a.at)
}

export function describeTask(t: T, task: TaskRow, guests: readonly GuestRow[], tasks: readonly TaskRow[]): string {
  const name = sanitizeInlineName(nameInTask(task, guestNames(guests, tasks)) ?? (task.subject || task.node), 40)
  const verb = verbOf(task)
  if (verb && (task.state === 'ok' || task.state === 'warnings')) return t(`history:did-${verb}`, { name })
  const what = verb ? t(`history:task-${verb}`) : sanitizeInlineName(task.type, 24)
  return t(
    task.state === 'running'
      ? 'history:taskRuns'
      : task.state === 'failed'
        ? 'history:taskFailed'
        : 'history:taskUnknown',
    { name, what },
  )
}

const inMiB = new Set(['memory', 'balloon', 'swap'])

/** "paperless: memory 1 → 2 GiB", or the names of the settings if there are several. */
export function describeVersion(t: T, version: ObjectVersion, name: string): string {
  const { kind, changes } = version
  const did = addedOrRemoved(kind, changes)
  if (did) return t(`history:settings-${did}`, { name })
  const [only, ...others] = shownChanges(changes)
  if (!only || others.length > 0 || only.what === 'description')
    return t('history:settings-changed', { name, what: describeChangedSettings(version, kind, t) })
  const [from, to] = [only.from, only.to].map((value) => {
    if (value === null) return { value: t('versions:notSet'), unit: '' }
    const isSize = kind === 'guest' && inMiB.has(only.what) && /^\d+$/.test(value)
    return isSize ? sizeQuantity(Number(value) * 2 ** 20) : { value: sanitizeInlineName(value, 30), unit: '' }
  })
  const before = `${from?.value} ${from?.unit === to?.unit ? '' : from?.unit}`.trim()
  return t('history:setting', {
    name,
    what: sanitizeInlineName(only.what, 30),
    from: before,
    to: `${to?.value} ${to?.unit}`.trim(),
  })
}
