import type { SettingChange, SettingsVersion, TaskRow, VersionKind } from '@steward/contracts'
import type { CallReply } from '@steward/pve-client'
import { inOneSpelling } from '@steward/pve-format'
import type { Act, Intent, PveAct, RunRecord } from '@steward/runbooks'
import { changesConfig } from '../readers/config-round.ts'

type By = SettingsVersion['by']
/** A change, with the two readings that it lies between. */
type Change = Pick<SettingsVersion, 'after' | 'at' | 'changes'>

/** The tasks that may have changed an object's settings. */
export function tasksOn(kind: VersionKind, id: string, tasks: ReadonlyMap<string, TaskRow>): TaskRow[] {
  if (kind !== 'guest' && kind !== 'network') return []
  return [...tasks.values()].filter(({ type, node, subject }) =>
    kind === 'guest'
      ? subject === id && changesConfig.test(type)
      : node === id && type === 'srvreload' && subject === 'networking',
  )
}

/** The subject of the runs that change an object. */
export const runSubjectOf = (kind: VersionKind, id: string): string =>
  kind === 'guest' || kind === 'storage'
    ? `${kind}/${id}`
    : kind === 'network' || kind === 'packages'
      ? `node/${id}`
      : kind === 'corosync'
        ? 'cluster/membership'
        : `cluster/${kind} ${id}`

const endOf = ({ path }: PveAct) => [path].flat().findLast((part) => typeof part === 'string') ?? ''
const movesDisks = /\/(resize|move_disk|move_volume|template|migrate)$/

/** Whether the call can change settings of this kind at all. */
export function writes(act: Act, kind: VersionKind): boolean {
  if (act.kind === 'person') return kind === 'corosync'
  if (act.kind === 'shell') return act.command.name.startsWith(kind === 'network' ? 'interfaces-return' : kind)
  const path = endOf(act)
  if (kind === 'guest') return /\/(config|rollback)$/.test(path) || movesDisks.test(path)
  if (kind === 'network') return path.endsWith('/network') && act.method === 'PUT'
  return kind === 'storage' ? path.startsWith('/storage/') : kind !== 'packages'
}

/** PVE changes these lines of a guest along with others. */
const followsOthers = /^(unused\d+|boot|meta|template|parent)$/

/** Whether such a call accounts for this changed setting. */
function explains(act: Act, kind: VersionKind, { key, from, to }: SettingChange): boolean {
  if (act.kind !== 'pve' || kind === 'network' || kind === 'corosync') return true
  const { method, parameters } = act
  const removed = typeof parameters['delete'] === 'string' ? parameters['delete'].split(',') : []
  const sent = parameters[key]
  if (kind === 'guest') {
    // A rollback keeps the notes.
    if (endOf(act).endsWith('/rollback')) return key !== 'description'
    if (movesDisks.test(endOf(act))) return followsOthers.test(key) || [from, to].some((line) => line?.includes(':'))
    return to === null ? removed.includes(key) : sent !== undefined
  }
  if (kind === 'acl')
    return key.replace(/^@/, '') === (parameters['users'] ?? parameters['groups'] ?? parameters['tokens'])
  if (method !== 'PUT') return method === 'POST' ? from === null : to === null
  return to === null ? removed.includes(key) : typeof sent === 'string' && inOneSpelling(key, sent) === to
}

type Witnesses = {
  tasks: readonly TaskRow[]
  runs: readonly RunRecord[]
  /** The person and the call that the change before this one was ascribed to: a call is the cause of one change only. */
  last: By
}

function callsOf({ id, steps }: RunRecord, kind: VersionKind, { after, at }: Change, last: By) {
  const sent = steps.flatMap(({ intent, back, endedAt }): Intent[] => [
    ...(intent && (endedAt ?? at) >= after ? [intent] : []),
    ...(back && back.intent.at >= after ? [back.intent] : []),
  ])
  return sent
    .filter((intent) => intent.at <= at && writes(intent.act, kind) && !(last?.run === id && intent.at <= last.at))
    .map((intent) => ({ ...intent, run: id }))
}

/**
 * The person behind a change, by Steward's own calls and PVE's tasks. null unless a single person was active, and
 * accounts for all of it: another one may have left no trace.
 */
export function whoMade(kind: VersionKind, change: Change, { tasks, runs, last }: Witnesses): By {
  const calls = runs.flatMap((run) => callsOf(run, kind, change, last))
  const own = new Set(runs.flatMap(({ steps }) => steps.flatMap(({ upid, back }) => [upid, back?.upid])))
  const others = tasks
    .filter(({ id }) => !own.has(id))
    .map(({ user, startedAt, endedAt }) => ({ user, at: endedAt ?? startedAt, run: null }))
  const causes = calls.filter(({ act }) => change.changes.some((one) => explains(act, kind, one)))
  const isExplained = (one: SettingChange) =>
    causes.some(({ act }) => explains(act, kind, one)) || (kind === 'guest' && followsOthers.test(one.key))
  if (others.length === 0 && !change.changes.every(isExplained)) return null
  return onlyOne([...newestFirst(causes.map(({ user, at, run }) => ({ user, at, run }))), ...newestFirst(others)])
}

const newestFirst = (all: readonly NonNullable<By>[]) => all.toSorted((a, b) => b.at - a.at)
const onlyOne = ([first, ...others]: readonly NonNullable<By>[]): By =>
  first && others.every(({ user }) => user === first.user) ? first : null

/** The clocks of Steward and PVE may differ by this much. */
const skewSec = 10

/**
 * PVE's own page and `qm set` change a VM without a task, but the cluster's log names the person and the settings
 * (qemu-server: src/PVE/API2/Qemu.pm, update_vm_api). undefined: the log does not mention this change.
 */
export function whoInLog(log: CallReply<'clusterLog'>, vmid: string, { after, at, changes }: Change): By | undefined {
  const entries = log
    .filter(({ msg, time }) => msg.startsWith(`update VM ${vmid}: `) && time >= after - skewSec && time <= at + skewSec)
    .toSorted((a, b) => b.time - a.time)
  const sets = (msg: string, { key, to }: SettingChange) =>
    to === null ? (/ -delete (\S+)/.exec(msg)?.[1] ?? '').split(',').includes(key) : msg.includes(` -${key} `)
  // An entry just outside of the two readings may belong to the next change, so those between them come first.
  const inTurn = [...entries.filter(({ time }) => time >= after && time <= at), ...entries]
  const last = changes.flatMap((change) => inTurn.find(({ msg }) => sets(msg, change)) ?? [])
  if (last.length === 0) return undefined
  return onlyOne(newestFirst(last.map(({ user = '?', time }) => ({ user, at: time, run: null }))))
}
