import type { SteadyGuest, TaskRow } from '@steward/contracts'
import { remember } from '../engine/memoize.ts'
import type { RuleInput } from '../engine/rule-input.ts'
import { mayLock } from './task-kinds.ts'

type Lock = {
  word: string
  /** A state that lasts on purpose (hibernated, mounted), not a running task. */
  lasting: boolean
  /** The lock belongs to the creation of the guest. */
  halfMade: boolean
}
export type LockOwner = {
  guest: SteadyGuest
  lock: Lock
  /** The running task, none, or "unseen" if it cannot be known. */
  owner: TaskRow | 'none' | 'unseen'
  since: number | null
  /** When the guest's last task that takes such a lock broke off: the lock is probably from then. */
  brokeOffAt: number | null
}

const lasting = new Set(['suspended', 'mounted'])
const making = new Set(['create', 'clone', 'import', 'restore'])

/** The lock marks a state that lasts on purpose. */
const isLasting = (word: string) => lasting.has(word)
/** The lock belongs to the creation of the guest. */
export const isMaking = (word: string) => making.has(word)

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
    const task = living.find((one) => mayLock(one, guest))
    return [
      {
        guest,
        lock: { word, lasting: isLasting(word), halfMade: isMaking(word) },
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

const lockedOf = remember((guests: RuleInput['guests']) =>
  guests.value.filter(({ lock }) => lock !== null && lock !== ''),
)

/** Reading a node's usage requires the same permission as reading the tasks of other users there. */
function seesTasks(guest: SteadyGuest, nodes: RuleInput['nodes']): boolean {
  const all = nodes.value.filter((node) => !node.ghost)
  const own = all.find((node) => node.name === guest.node)
  return own?.state === 'online' && all.every((node) => node.state !== 'online' || node.unknown !== 'no-right')
}
