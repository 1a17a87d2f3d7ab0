import { addedOrRemoved, type GuestRow, type ObjectVersion, type HistoryEvent, type TaskRow } from '@steward/contracts'
import { describeConfigChange } from '../../guest-config/index.ts'
import type { T } from '../../messages/index.ts'
import { sanitizeInlineName } from '../../ui/index.ts'
import { changeTimeOf, describeChangedSettings, shownChanges } from '../../versions/index.ts'
import { taskTypeLabel } from '../activity/index.ts'

/** Something that has happened, from one of three sources. */
export type RecentEvent = { at: number; user: string | null } & (
  | { version: ObjectVersion }
  | { task: TaskRow; movedTo?: string | null | undefined }
  | { change: HistoryEvent }
)

/** The placeholder user for HA's own actions. User IDs have a realm, so none is equal to it. */
export const haUser = 'HA'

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
  guests: readonly Pick<GuestRow, 'id' | 'ha'>[]
}

/** Whether HA may have run this task. HA always runs its tasks as root@pam. */
function isRunByHa({ user, token, subject, startedAt }: TaskRow, { guests, versions }: Sources): boolean {
  const isAddedLater = (version: ObjectVersion) =>
    version.kind === 'ha' &&
    version.subject.endsWith(`:${subject}`) &&
    changeTimeOf(version) > startedAt &&
    addedOrRemoved('ha', version.changes) === 'added'
  return (
    user === 'root@pam' &&
    token === null &&
    guests.some(({ id, ha }) => id === subject && ha !== null && ha !== 'ignored') &&
    !versions.some(isAddedLater)
  )
}

/** A user's request to HA is a task of its own, and accounts for the next migration only. */
function userOfMigration(task: TaskRow, sources: Sources): string {
  if (!isRunByHa(task, sources)) return task.user
  const [previous] = sources.tasks
    .filter((other) => other !== task && other.subject === task.subject && other.startedAt <= task.startedAt)
    .filter((other) => other.type === 'hamigrate' || verbOf(other) === 'migrate')
    .toSorted((a, b) => b.startedAt - a.startedAt)
  return previous?.type === 'hamigrate' && previous.state !== 'failed' ? previous.user : haUser
}

/** Storages are read less often than their state. */
const storageSeenWithinSec = 900

/** Newest first. Omits what another entry explains: a task's change of state, a reboot's start. */
export function mergeRecentEvents(sources: Sources, since: number): RecentEvent[] {
  const { versions, tasks, changes } = sources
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
  const isMoveOf = (task: TaskRow, { what, id, at, from }: HistoryEvent) =>
    what === 'moved' &&
    verbOf(task) === 'migrate' &&
    task.state !== 'failed' &&
    from === task.node &&
    isNear(task, id, at)
  function isExplained(change: HistoryEvent): boolean {
    const { kind, id, name, at, what } = change
    if (what === 'moved') return listed.some((task) => isMoveOf(task, change))
    if (what !== 'new' && what !== 'gone') return kind === 'guest' && listed.some((task) => isNear(task, id, at))
    const isItsEntry = (version: ObjectVersion) =>
      version.kind === kind && version.subject === name && Math.abs(changeTimeOf(version) - at) <= storageSeenWithinSec
    return kind === 'storage' && versions.some(isItsEntry)
  }
  // After a node has failed, HA moves a guest without a task and then starts it.
  const recoveries = new Map(
    changes
      .filter((change) => change.what === 'moved' && !isExplained(change))
      .map((change) => [
        change,
        listed.find(
          (task) =>
            task.subject === change.id &&
            task.node === change.to &&
            verbOf(task) === 'start' &&
            Math.abs(task.startedAt - change.at) <= seenWithinSec &&
            isRunByHa(task, sources),
        ),
      ]),
  )
  const startedByHa = new Set(recoveries.values())
  return [
    ...versions.map((version) => ({
      at: changeTimeOf(version),
      user: version.by?.user ?? version.partlyBy?.[0]?.user ?? null,
      version,
    })),
    ...listed
      .filter((task) => !startedByHa.has(task) || task.state === 'failed')
      .map((task) => ({
        at: task.startedAt,
        user: verbOf(task) === 'migrate' ? userOfMigration(task, sources) : task.user,
        task,
        movedTo: changes.findLast((change) => isMoveOf(task, change))?.to,
      })),
    ...changes
      .filter((change) => !isExplained(change))
      .map((change) => ({ at: change.at, user: recoveries.get(change) ? haUser : null, change })),
  ]
    .filter(({ at }) => at >= since)
    .toSorted((a, b) => b.at - a.at)
}

export function describeTask(t: T, { task, movedTo }: Extract<RecentEvent, { task: TaskRow }>): string {
  const verb = verbOf(task)
  const from = sanitizeInlineName(task.node)
  if (verb && (task.state === 'ok' || task.state === 'warnings'))
    return movedTo
      ? t('history:what-moved', { from, to: sanitizeInlineName(movedTo) })
      : t(`history:did-${verb}`, { from })
  const what = taskTypeLabel(task.type, t)
  return t(
    task.state === 'running'
      ? 'history:taskRuns'
      : task.state === 'failed'
        ? 'history:taskFailed'
        : 'history:taskUnknown',
    { what },
  )
}

/** "Memory 1 GiB → 2 GiB", or the names of the settings if there are several. `guest`: the one that it is about. */
export function describeVersion(t: T, version: ObjectVersion, guest?: GuestRow): string {
  const { kind, changes, settings } = version
  if (kind === 'guest' && guest)
    return sanitizeInlineName(describeConfigChange(changes, { t, guest, config: settings }), 160)
  const did = addedOrRemoved(kind, changes)
  if (did) return t(`history:settings-${did}`)
  const [only, ...others] = shownChanges(changes)
  if (!only || others.length > 0 || only.what === 'description')
    return t('history:settings-changed', { what: describeChangedSettings(version, kind, t) })
  const shown = (value: string | null) => (value === null ? t('versions:notSet') : sanitizeInlineName(value, 60))
  return `${sanitizeInlineName(only.what, 30)} ${shown(only.from)} → ${shown(only.to)}`
}
