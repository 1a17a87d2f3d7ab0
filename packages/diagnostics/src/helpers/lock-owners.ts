import type { GuestWithoutMetrics, TaskRow } from '@steward/contracts'
import { reachOf } from '@steward/verdicts'
import { memoizeByObject } from '@steward/verdicts/memoize'
import type { RuleInput } from '../engine/rule-input.ts'
import { taskMayLockGuest } from './task-kinds.ts'

type Lock = {
  word: string
  /** True if the lock marks a deliberate long-term state (hibernated, mounted) rather than a running task. */
  lasting: boolean
  /** True if the lock was taken while creating the guest. */
  halfMade: boolean
}
export type LockOwner = {
  guest: GuestWithoutMetrics
  lock: Lock
  /** The running task that owns the lock, "none", or "unseen" if that cannot be determined. */
  owner: TaskRow | 'none' | 'unseen'
  since: number | null
  /** When the guest's last task that takes this kind of lock was interrupted. The lock probably dates from then. */
  brokeOffAt: number | null
}

const lasting = new Set(['suspended', 'mounted'])
const making = new Set(['create', 'clone', 'import', 'restore'])

/** Whether a lock marks a deliberate long-term state, such as hibernation. */
const isLasting = (word: string) => lasting.has(word)
/** Whether a lock is one that PVE takes while creating a guest. */
export const isCreationLock = (word: string) => making.has(word)

/** All locked guests, each with the running task that may own the lock. */
export function lockOwners({
  guests,
  nodes,
  tasks,
  observed,
}: Pick<RuleInput, 'guests' | 'nodes' | 'tasks' | 'observed'>): LockOwner[] {
  const living = tasks.value.filter((task) => task.state === 'running' && !task.unconfirmed)
  return lockedOf(guests).flatMap((guest) => {
    const word = guest.lock ?? ''
    const task = living.find((other) => taskMayLockGuest(other, guest))
    return [
      {
        guest,
        lock: { word, lasting: isLasting(word), halfMade: isCreationLock(word) },
        owner: task ?? (seesTasks(guest, nodes) ? 'none' : 'unseen'),
        since: observed.value.lockSince.get(`${guest.id}:${word}`) ?? null,
        brokeOffAt: brokeOffAt(guest.id, word, tasks.value),
      },
    ]
  })
}

/** The tasks that take each lock (qemu-server: src/PVE/API2/Qemu.pm; pve-container: src/PVE/API2/LXC.pm). */
const takers: Readonly<Record<string, RegExp>> = {
  backup: /^vzdump$/,
  migrate: /migrate$/,
  snapshot: /^(vzdump|(qm|vz)snapshot)$/,
  'snapshot-delete': /^(vzdump|(qm|vz)delsnapshot)$/,
  rollback: /rollback$/,
  suspending: /suspend$/,
}

function brokeOffAt(id: string, lock: string, tasks: readonly TaskRow[]): number | null {
  const own = tasks.filter(
    ({ subject, type, endedAt }) => subject === id && endedAt !== null && takers[lock]?.test(type),
  )
  const last = own.toSorted((a, b) => (b.endedAt ?? 0) - (a.endedAt ?? 0))[0]
  return last && (last.state === 'failed' || last.state === 'unknown') ? last.endedAt : null
}

const lockedOf = memoizeByObject((guests: RuleInput['guests']) =>
  guests.value.filter(({ lock }) => lock !== null && lock !== ''),
)

/** Reading a node's usage requires the same permission as reading the tasks of other users there. */
function seesTasks(guest: GuestWithoutMetrics, nodes: RuleInput['nodes']): boolean {
  const all = nodes.value.filter((node) => !node.ghost)
  const own = all.find((node) => node.name === guest.node)
  return reachOf(own).isMember && all.every((node) => !reachOf(node).isMember || node.unknown !== 'no-right')
}
