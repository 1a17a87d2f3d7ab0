import type { RunCheck, TranslatableMessage } from '@steward/contracts'
import * as z from 'zod'
import { pveAct, type Act } from '../../acts.ts'
import { block, defineRunbook, listChecks, noImpact, inform, warn, type NextRun } from '../../define-runbook.ts'
import type { GuestNow, NodeLiveness, PveReader } from '../../pve-reader.ts'
import { nodesOffDeclaration, seemsOff, nodeOffCheck } from '../../shared/node/node-off.ts'
import { say, type RunMessageKey } from '../../say.ts'
import { quorateCheck } from '../../shared/quorum.ts'
import type { Step } from '../../step.ts'
import { upgradeWithDefaults } from '../../stored-readings.ts'
import { guestExistsCheck, lockFileChecks } from '../../shared/guest/checks.ts'
import { requireGuest, readGuest, guestTitleParams, Vmid, type GuestReadings } from '../../shared/guest/read-guest.ts'
import { findNewestSnapshot } from '../../shared/guest/newest-snapshot.ts'
import { creationLocks } from '../../ways-out/creation-locks.ts'

const Input = z.object({ vmid: Vmid })

/** Locks whose owning task may run on another node than the guest's. */
const acrossNodes: Readonly<Record<string, readonly string[]>> = {
  migrate: ['qmigrate', 'vzmigrate', 'migrateall', 'bulk-migrate', 'hamigrate'],
  clone: ['qmclone', 'vzclone'],
}

export type LockReadings = GuestReadings & {
  digest: string
  /** Nodes that did not report their running tasks. */
  unasked: readonly string[]
  /** The nodes among `unasked` that show no sign of running, so that the user can declare them off. */
  off: readonly { node: string; life: NodeLiveness }[]
  /** A running task on another node that may own the lock. */
  elsewhere: string | null
  /** A snapshot whose creation or removal never finished. */
  openSnapshot: string | null
  newestSnapshot: string | null
}

/** The readings of a lock that version 1 may lack. */
export const lockReadingDefaults = { off: [] } satisfies Partial<LockReadings>

/**
 * Removes a config lock whose owner is proven to have ended. The proof is repeated right before the write, together
 * with the configuration's digest (docs/dev/pve-behaviour.md §5.1). The API removes a VM's lock with a ticket of root@pam;
 * a container's can only be removed in a shell of its node.
 */
export const guestClearLock = defineRunbook<z.infer<typeof Input>, LockReadings>({
  id: 'guest-clear-lock',
  input: Input,
  traits: { batchTitle: ({ length: count }) => say('many.title-unlock', { count }) },
  read: ({ vmid }, pve) => readLock(vmid, pve),
  stored: upgradeWithDefaults(2, lockReadingDefaults),
  title: ({ vmid }, { guest }) => say('lock.title', guestTitleParams(vmid, guest)),
  checks: (_, readings) =>
    listChecks(
      guestExistsCheck(readings),
      readings.guest && checksFor(readings, readings.guest),
      lockFileChecks(readings),
    ),
  steps: (_, readings) => [unlockGuestStep(readings, requireGuest(readings))],
  impact: () => noImpact,
  confirm: (_, readings) => declarationOf(readings)?.text ?? null,
  declaration: (_, readings) => declarationOf(readings)?.says ?? null,
  permissions: [],
  next: ({ vmid }, readings) => followUps(vmid, readings),
})

export async function readLock(vmid: number, pve: PveReader): Promise<LockReadings> {
  const readings = await readGuest(vmid, pve)
  const { guest } = readings
  if (!guest?.lock)
    return { ...readings, digest: '', unasked: [], off: [], elsewhere: null, openSnapshot: null, newestSnapshot: null }
  const types = acrossNodes[guest.lock] ?? []
  const others = types.length === 0 ? [] : (await pve.cluster.nodes()).filter((node) => node.name !== guest.node)
  const away = others.filter((node) => !node.isMember || !pve.may(`/nodes/${node.name}`, 'Sys.Audit'))
  const living = await Promise.all(
    others
      .filter((node) => !away.includes(node))
      .map(
        async ({ name }) => (await pve.node.activeTasks(name)).find((task) => types.includes(task.type))?.upid ?? null,
      ),
  )
  const offline = guest.lock === 'migrate' ? others.filter(({ isMember }) => !isMember) : []
  const lives = await Promise.all(
    offline.map(async ({ name }) => ({ node: name, life: await pve.node.liveness(name) })),
  )
  return {
    ...readings,
    off: lives.filter(({ life }) => seemsOff(life)),
    digest: (await pve.guest.config(guest)).digest,
    unasked: away.map((node) => node.name),
    elsewhere: living.find((upid) => upid !== null) ?? null,
    ...(await snapshotsBehind(guest, pve)),
  }
}

/**
 * Snapshots that an aborted task may have left; only needed for suggestions, so without permission to read them only
 * those are missing.
 */
async function snapshotsBehind(
  guest: GuestNow,
  pve: PveReader,
): Promise<Pick<LockReadings, 'openSnapshot' | 'newestSnapshot'>> {
  if (!/^(snapshot|snapshot-delete|rollback)$/.test(guest.lock ?? ''))
    return { openSnapshot: null, newestSnapshot: null }
  const all = await pve.guest.snapshots(guest)
  const newest = findNewestSnapshot(all.filter((holder) => holder.state === null))
  return {
    openSnapshot: all.find((holder) => holder.state !== null)?.name ?? null,
    newestSnapshot: newest?.name ?? null,
  }
}

/**
 * The nodes that the user has to declare off. A node that dies at the end of a migration leaves its lock on the
 * migrated guest. If nothing else blocks the run, the declaration replaces the list of that node's tasks.
 */
function offNodesOf({ guest, stuck, unasked, off }: LockReadings): LockReadings['off'] {
  const isOff = (name: unknown) => off.some(({ node }) => node === name)
  const isOpen =
    stuck?.verdict === 'cannot-tell' || (stuck?.verdict === 'task-unconfirmed' && isOff(stuck.params['node']))
  const isMovedByHa = ['migrate', 'relocate'].includes(guest?.ha.state ?? '')
  return isOpen && !isMovedByHa && stuck.missing.every((part) => part === 'away-nodes') && unasked.every(isOff)
    ? off
    : []
}

function declarationOf(readings: LockReadings) {
  const off = offNodesOf(readings)
  return off.length === 0
    ? null
    : nodesOffDeclaration(
        off.map(({ node }) => node),
        off.length === 1 ? off[0]?.life : undefined,
      )
}

function checksFor(readings: LockReadings, guest: GuestNow): RunCheck[] {
  const { lock } = guest
  if (lock === null) return [block('lock', say('lock.none'))]
  const { verdict, params, missing } = readings.stuck ?? { verdict: 'cannot-tell', params: {}, missing: [] }
  if (lock === 'suspended') return [block('lock', say('lock.hibernated'))]
  if (lock === 'mounted') return [inform('lock', say('lock.mounted')), quorateCheck(readings)]
  const off = offNodesOf(readings)
  if (off.length > 0 && !readings.elsewhere)
    return [
      ...off.map(({ node, life }) => ({ ...nodeOffCheck(node, life), id: `off-${node}` })),
      quorateCheck(readings),
      warn('after', say('lock.after-migrate')),
    ]
  return listChecks(
    ownerChecks(lock, { verdict, params, missing }),
    readings.elsewhere && block('elsewhere', say('lock.elsewhere', { upid: readings.elsewhere })),
    readings.unasked.length > 0 && block('unasked', say('lock.unasked', { nodes: readings.unasked.join(', ') })),
    quorateCheck(readings),
    creationLocks.has(lock) && block('half-made', say('lock.half-made', { lock })),
    warnings[lock] && warn('after', say(warnings[lock])),
    lock === 'backup' &&
      warn(
        'after',
        say(
          guest.kind === 'qemu' && !['stopped', null].includes(guest.qmp)
            ? 'lock.after-backup-qemu'
            : 'lock.after-backup',
        ),
      ),
  )
}

const unseen = ['tasks', 'others-tasks', 'tasks-elsewhere', 'away-nodes', 'config', 'run-state', 'ha'] as const
const isUnseen = (part: string): part is (typeof unseen)[number] => unseen.some((known) => known === part)

/** Advice for the time after the lock was removed. */
const warnings: Readonly<Record<string, RunMessageKey>> = {
  snapshot: 'lock.after-snapshot',
  'snapshot-delete': 'lock.after-snapshot',
  rollback: 'lock.after-rollback',
  migrate: 'lock.after-migrate',
  suspending: 'lock.after-suspending',
}

/** Removes the lock; the proof is repeated right before. */
export function unlockGuestStep(readings: LockReadings, guest: GuestNow): Step {
  const { vmid, lock } = guest
  return {
    id: 'clear',
    title: say(lock === 'mounted' ? 'lock.step-unmount' : 'lock.step-clear'),
    act: clearAct(readings, guest),
    change: [{ what: 'lock', from: lock, to: null }],
    isAlreadyDone: async (pve) => !(await pve.guest.find(vmid))?.lock,
    guard: lock === 'mounted' ? (pve) => sameLock(pve, guest) : (pve) => proveAgain(pve, readings),
    verify: async (pve) => ((await pve.guest.find(vmid))?.lock ? say('lock.still-there') : null),
    undo: { notPossible: say('lock.undo') },
  }
}

function clearAct({ digest }: LockReadings, { kind, node, vmid, lock }: GuestNow): Act {
  if (lock === 'mounted') return { kind: 'shell', node, command: { name: 'container-unmount', vmid } }
  if (kind === 'lxc') return { kind: 'shell', node, command: { name: 'guest-unlock', kind, vmid } }
  return pveAct('PUT /nodes/{node}/{kind}/{vmid}/config', {
    path: { node, kind: 'qemu', vmid },
    parameters: { delete: 'lock', skiplock: true, digest },
    shell: ['qm', 'unlock', String(vmid)],
    asRoot: true,
  })
}

/** Repeats all checks before the write. */
async function proveAgain(pve: PveReader, planned: LockReadings): Promise<TranslatableMessage | null> {
  const now = await readLock(requireGuest(planned).vmid, pve)
  if (now.guest?.lock !== planned.guest?.lock || now.guest?.node !== planned.guest?.node) return say('lock.other-now')
  const against = now.guest
    ? checksFor(now, now.guest).find((check) => check.level === 'block' && check.id !== 'half-made')
    : null
  if (against) return against.says
  const undeclared = offNodesOf(now).filter(
    ({ node }) => !offNodesOf(planned).some((candidate) => candidate.node === node),
  )
  if (undeclared.length > 0) return say('lock.unasked', { nodes: undeclared.map(({ node }) => node).join(', ') })
  return now.digest === planned.digest ? null : say('lock.changed')
}

async function sameLock(pve: PveReader, { vmid, lock, node }: GuestNow): Promise<TranslatableMessage | null> {
  const now = await pve.guest.find(vmid)
  return now?.lock === lock && now.node === node ? null : say('lock.other-now')
}

/** Each kind of lock has its own follow-up; a start comes last. */
function followUps(vmid: number, { guest, openSnapshot, newestSnapshot }: LockReadings): NextRun[] {
  if (!guest) return []
  const name = guestTitleParams(vmid, guest)
  const rollback = guest.lock === 'rollback' ? newestSnapshot : null
  // The backup of a guest that was off has a QEMU process of its own, which keeps running if the backup is killed.
  const left = guest.lock === 'backup' && guest.qmp === 'prelaunch'
  const starts = guest.status === 'stopped' && guest.lock !== 'mounted' && guest.lock !== 'rollback'
  return [
    ...(openSnapshot === null
      ? []
      : [
          {
            runbook: 'guest-snapshot-delete' as const,
            input: { vmid, name: openSnapshot, force: true },
            title: say('snapshot.title-delete', { ...name, snapshot: openSnapshot }),
          },
        ]),
    ...(rollback === null
      ? []
      : [
          {
            runbook: 'guest-rollback' as const,
            input: { vmid, name: rollback, start: false },
            title: say('snapshot.title-rollback', { ...name, snapshot: rollback }),
          },
        ]),
    ...(left
      ? [
          {
            runbook: 'guest-power' as const,
            input: { vmid, action: 'stop' as const },
            title: say('power.title-stop', name),
          },
        ]
      : []),
    ...(starts
      ? [
          {
            runbook: 'guest-power' as const,
            input: { vmid, action: 'start' as const },
            title: say('power.title-start', name),
          },
        ]
      : []),
  ]
}

function ownerChecks(
  lock: string,
  { verdict, params, missing }: Pick<NonNullable<GuestReadings['stuck']>, 'verdict' | 'params' | 'missing'>,
): RunCheck[] {
  const task = { type: String(params['type'] ?? '?'), user: String(params['user'] ?? '?') }
  if (verdict === 'held-by-task') return [block('owner', say('lock.held', { lock, ...task }))]
  if (verdict === 'left-over-lock' || verdict === 'half-made') return [inform('owner', say('lock.proven', { lock }))]
  if (missing.length === 0) return [block('owner', say('lock.not-proven', { lock }))]
  return missing.flatMap((part) => (isUnseen(part) ? block(part, say(`lock.unseen-${part}`, { lock })) : []))
}
