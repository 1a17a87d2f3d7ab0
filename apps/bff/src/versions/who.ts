import type { SettingChange, SettingsVersion, TaskRow, VersionKind } from '@steward/contracts'
import type { CallReply } from '@steward/pve-client'
import type { Intent, RunRecord } from '@steward/runbooks'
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

/** Whether this call writes one of the changed settings. A start that failed because of the change is not its cause. */
function writes({ act }: Intent, kind: VersionKind, changes: readonly SettingChange[]): boolean {
  if (act.kind !== 'pve')
    return act.kind === 'shell' && act.command.name.startsWith(kind === 'network' ? 'interfaces' : kind)
  const path = [act.path].flat().findLast((part) => typeof part === 'string') ?? ''
  if (kind === 'network') return path.endsWith('/network') && act.method === 'PUT'
  if (kind === 'storage') return path.startsWith('/storage/')
  if (kind !== 'guest') return kind !== 'packages'
  if (!path.endsWith('/config')) return /\/(resize|move_disk|move_volume|rollback|template|migrate)$/.test(path)
  const removed = act.parameters['delete']
  const keys = [...Object.keys(act.parameters), ...(typeof removed === 'string' ? removed.split(',') : [])]
  return changes.some(({ key }) => keys.includes(key))
}

function byRun({ id, steps }: RunRecord, kind: VersionKind, { after, at, changes }: Change): NonNullable<By>[] {
  const sent = steps.flatMap(({ intent, back, endedAt }) => [
    ...(intent && (endedAt ?? at) >= after ? [intent] : []),
    ...(back && back.intent.at >= after ? [back.intent] : []),
  ])
  const last = sent.findLast((intent) => intent.at <= at && writes(intent, kind, changes))
  return last ? [{ user: last.user, at: last.at, run: id }] : []
}

type Witnesses = { tasks: readonly TaskRow[]; runs: readonly RunRecord[] }

/** The person behind a change, by Steward's own changes and PVE's tasks; null unless a single person was active. */
export function whoMade(kind: VersionKind, change: Change, { tasks, runs }: Witnesses): By {
  const all = [
    ...runs.flatMap((run) => byRun(run, kind, change)),
    ...tasks
      .toSorted((a, b) => b.startedAt - a.startedAt)
      .map(({ user, startedAt, endedAt }) => ({ user, at: endedAt ?? startedAt, run: null })),
  ]
  return onlyOne(all)
}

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
  return onlyOne(
    last.toSorted((a, b) => b.time - a.time).map(({ user = '?', time }) => ({ user, at: time, run: null })),
  )
}
