import {
  isFirewallKind,
  type SettingChange,
  type SettingsVersion,
  type TaskRow,
  type VersionKind,
} from '@steward/contracts'
import type { CallReply } from '@steward/pve-client'
import { inOneSpelling, isDiskKey, isNetworkKey } from '@steward/pve-format'
import { findResource, type Act, type WriteIntent, type PveAct, type RunRecord } from '@steward/runbooks'
import type { VersionAuthors } from '../../data/store/tables/versions.ts'
import { configChangingTaskPattern } from '../../pve/readers/rounds/config-round.ts'
import { explainsFirewallChange, firewallChangedBy } from './firewall.ts'

type By = SettingsVersion['by']
type Target = { kind: VersionKind; subject: string }
/** A change, with the two readings that it lies between. */
type Change = Pick<SettingsVersion, 'after' | 'at' | 'changes'>

/** The tasks that may have changed an object's settings. */
export function tasksThatMayChange(kind: VersionKind, id: string, tasks: ReadonlyMap<string, TaskRow>): TaskRow[] {
  if (kind !== 'guest' && kind !== 'network') return []
  return [...tasks.values()].filter(({ type, node, subject }) =>
    kind === 'guest'
      ? subject === id && configChangingTaskPattern.test(type)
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

/** The subjects of all runs that may change an object, also in passing. `%` stands for any text. */
export function runSubjectsFor({ kind, subject }: Target): string[] {
  if (isFirewallKind(kind)) return [kind === 'firewall' ? 'cluster/firewall' : `${kind.split('-')[0]}/${subject}`]
  // Many runs write these in passing: a new template allows snippets, a new guest joins a job.
  if (kind === 'job' || kind === 'storage' || kind === 'pool') return ['%']
  // A guest that leaves HA also leaves its rules.
  if (kind === 'ha-rule') return [runSubjectOf(kind, subject), 'guest/%']
  // Sharing a guest may add a user and a role.
  if (kind === 'user' || kind === 'role') return [runSubjectOf(kind, subject), 'cluster/acl %']
  const own = findResource(kind)?.subject?.(subject)
  if (own) return [`${own.kind}/${own.id}`]
  return [runSubjectOf(kind, subject), ...(kind === 'ha' ? [`guest/${subject.replace(/^\w+:/, '')}`] : [])]
}

const endOf = ({ path }: PveAct) => [path].flat().findLast((segment) => typeof segment === 'string') ?? ''
const movesDisks = /\/(resize|move_disk|move_volume|template|migrate)$/
const restoresOver = (act: PveAct) => /\/(qemu|lxc)$/.test(endOf(act)) && act.parameters['force'] !== undefined

/** PVE adds a storage with the name of a new disk pool. */
const addsStorage = (act: PveAct) => act.parameters['add_storage'] !== undefined

/** PVE turns a start or stop of an HA guest into this request state. */
function requestedBy(act: PveAct): string | null {
  const [, action] = /\/status\/(start|stop|shutdown)$/.exec(endOf(act)) ?? []
  return action === undefined ? null : action === 'start' ? 'started' : 'stopped'
}

/** Whether the call can change settings of this kind at all. */
export function canChangeSettings(act: Act, kind: VersionKind): boolean {
  const firewall = firewallChangedBy(act)
  if (firewall || isFirewallKind(kind)) return firewall?.kind === kind
  if (act.kind === 'person') return kind === 'corosync'
  if (act.kind === 'shell') return act.command.name.startsWith(kind === 'network' ? 'interfaces-return' : kind)
  const path = endOf(act)
  if (kind === 'guest') return /\/(config|rollback)$/.test(path) || movesDisks.test(path) || restoresOver(act)
  if (kind === 'network') return path.endsWith('/network') && act.method === 'PUT'
  if (kind === 'ha') return path.startsWith('/cluster/ha/resources') || requestedBy(act) !== null
  if (addsStorage(act)) return kind === 'storage'
  return kind !== 'packages' && path.startsWith(findResource(kind)?.path ?? '')
}

const isDevice = (key: string) => isDiskKey(key) || isNetworkKey(key)
/** PVE changes these lines of a guest by itself when a device is added or removed. */
const followsDevices = /^(unused\d+|boot)$/
const follows = ({ key }: SettingChange, explained: readonly SettingChange[]) =>
  (followsDevices.test(key) && explained.some((change) => isDevice(change.key))) ||
  (key === 'bootdisk' && explained.some((change) => change.key === 'boot'))
const concernsDisks = (key: string) => isDiskKey(key) || key === 'template'

/** Whether such a call accounts for this changed setting. */
function explains(act: Act, { kind, subject }: Target, { key, from, to }: SettingChange): boolean {
  if (kind === 'network' || kind === 'corosync') return true
  // The commands for a guest or for HA only remove a lock, move a file or set a node's mode.
  if (act.kind !== 'pve') return kind === 'packages'
  if (isFirewallKind(kind)) return explainsFirewallChange(act, { key, from, to })
  const { method, parameters } = act
  const removed = [parameters['delete'], parameters['revert']].flatMap((keys) =>
    typeof keys === 'string' ? keys.split(',') : [],
  )
  const sent = parameters[key]
  if (kind === 'guest') {
    if (restoresOver(act)) return true
    // A rollback keeps the notes.
    if (endOf(act).endsWith('/rollback')) return key !== 'description'
    if (movesDisks.test(endOf(act))) return concernsDisks(key)
    return to === null ? removed.includes(key) : sent !== undefined
  }
  if (kind === 'acl')
    return key.replace(/^@/, '') === (parameters['users'] ?? parameters['groups'] ?? parameters['tokens'])
  if (requestedBy(act) !== null) return key === 'state' && to === requestedBy(act)
  if (addsStorage(act)) return parameters['name'] === subject && from === null
  const idKey = findResource(kind)?.idKey
  if (idKey && parameters[idKey] !== subject && !endOf(act).endsWith(`/${encodeURIComponent(subject)}`)) return false
  if (method !== 'PUT') return method === 'POST' ? from === null : to === null
  return to === null
    ? removed.includes(key) || sent === ''
    : typeof sent === 'string' && inOneSpelling(key, sent) === to
}

/** A task does not say which settings it has written, so an edit (`qmconfig`) accounts for none: the log does. */
function taskExplains({ type }: TaskRow, { key }: SettingChange): boolean {
  if (type === 'qmconfig') return false
  if (type.endsWith('rollback')) return key !== 'description'
  return /^(resize|move_volume|qmmove|qmtemplate)$/.test(type) ? concernsDisks(key) : true
}

type Witnesses = {
  tasks: readonly TaskRow[]
  runs: readonly RunRecord[]
  /** The user and call that the previous change was attributed to. A call accounts for only one change. */
  last: By
}

function callsOf({ id, steps }: RunRecord, kind: VersionKind, { after, at }: Change, last: By) {
  const sent = steps.flatMap(({ intent, back, undoneBy, endedAt }): WriteIntent[] => [
    ...(intent && (endedAt ?? at) >= after ? [intent] : []),
    ...[back, undoneBy].flatMap((undo) => (undo && undo.intent.at >= after ? undo.intent : [])),
  ])
  return sent
    .filter(
      (intent) => intent.at <= at && canChangeSettings(intent.act, kind) && !(last?.run === id && intent.at <= last.at),
    )
    .map((intent) => ({ ...intent, run: id }))
}

/**
 * Attributes a change to a user, from Steward's own calls and PVE's tasks. Null unless a single user was active and
 * accounts for all of it, because another may have left no trace.
 */
export function attributeChange(target: Target, change: Change, { tasks, runs, last }: Witnesses): By {
  const calls = runs.flatMap((run) => callsOf(run, target.kind, change, last))
  const own = new Set(
    runs.flatMap(({ steps }) => steps.flatMap(({ upid, back, undoneBy }) => [upid, back?.upid, undoneBy?.upid])),
  )
  const others = tasks.filter(({ id }) => !own.has(id))
  const causes = calls.filter(({ act }) => change.changes.some((candidate) => explains(act, target, candidate)))
  const explained = change.changes.filter(
    (candidate) =>
      causes.some(({ act }) => explains(act, target, candidate)) ||
      others.some((task) => taskExplains(task, candidate)),
  )
  if (!change.changes.every((candidate) => explained.includes(candidate) || follows(candidate, explained))) return null
  return onlyOne([
    ...newestFirst(causes.map(({ user, at, run }) => ({ user, at, run }))),
    ...newestFirst(others.map(({ user, startedAt, endedAt }) => ({ user, at: endedAt ?? startedAt, run: null }))),
  ])
}

const newestFirst = (all: readonly NonNullable<By>[]) => all.toSorted((a, b) => b.at - a.at)
const onlyOne = ([first, ...others]: readonly NonNullable<By>[]): By =>
  first && others.every(({ user }) => user === first.user) ? first : null

/** The clocks of Steward and PVE may differ by this much. */
const skewSec = 10

/** PVE logs a call within this time, even one that had to wait for a lock. */
const loggedWithinSec = 60

/** A rollback or a restore may account for any setting. An edit that was logged after it takes precedence. */
export const logEntriesAfterCall = (log: CallReply<'clusterLog'>, by: By): CallReply<'clusterLog'> =>
  by?.run ? log.filter(({ time }) => time > by.at + loggedWithinSec) : log

/**
 * PVE's own page and `qm set` change a VM without a task, but the cluster's log names the user and the settings
 * (qemu-server: src/PVE/API2/Qemu.pm, update_vm_api). undefined: the log does not mention this change.
 */
export function findAuthorsInClusterLog(
  log: CallReply<'clusterLog'>,
  vmid: string,
  { after, at, changes }: Change,
): VersionAuthors | undefined {
  const entries = log
    .filter(({ msg, time }) => msg.startsWith(`update VM ${vmid}: `) && time >= after - skewSec && time <= at + skewSec)
    .toSorted((a, b) => b.time - a.time)
  const sets = (msg: string, { key, to }: SettingChange) =>
    to === null
      ? [...msg.matchAll(/ -(?:delete|revert) (\S+)/g)].some(([, keys]) => keys?.split(',').includes(key))
      : msg.includes(` -${key} `)
  // An entry just outside of the two readings may belong to the next change, so those between them come first.
  const inTurn = [...entries.filter(({ time }) => time >= after && time <= at), ...entries]
  const named = changes.flatMap((change) => {
    const entry = inTurn.find(({ msg }) => sets(msg, change))
    return entry ? [{ change, user: entry.user ?? '?', time: entry.time }] : []
  })
  if (named.length === 0) return undefined
  const partlyBy = [...Map.groupBy(named, ({ user }) => user)].map(([user, own]) => ({
    user,
    at: Math.max(...own.map(({ time }) => time)),
    keys: own.map(({ change }) => change.key),
  }))
  const explained = named.map(({ change }) => change)
  const [first, ...others] = partlyBy
  return first &&
    others.length === 0 &&
    changes.every((change) => explained.includes(change) || follows(change, explained))
    ? { by: { user: first.user, at: first.at, run: null } }
    : { by: null, partlyBy }
}
