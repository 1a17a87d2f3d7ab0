import type { RunCheck } from '@steward/contracts'
import { block, listChecks, ok, warn } from '../../define-runbook.ts'
import type { GuestNow } from '../../pve-reader.ts'
import { say } from '../../say.ts'
import { quorateCheck } from '../quorum.ts'
import type { GuestReadings } from './read-guest.ts'

/** Checks that the guest exists, and that the user may see it. */
export function guestExistsCheck(readings: GuestReadings): RunCheck {
  const { guest } = readings
  if (!guest) return block('exists', say('check.guest-missing'))
  // PVE also calls a paused, crashed or frozen VM running.
  const isHalted = !guest.qemuAnswers || (guest.qmp ?? 'running') !== 'running'
  const started = isHalted ? 'check.guest-on-node' : 'check.guest-running'
  // Only the process is left, after a backup of a guest that was off, or a failed start.
  const running = guest.qmp === 'prelaunch' ? 'check.guest-process-only' : started
  const { name, node, template, status } = guest
  const off = template ? 'check.guest-template' : 'check.guest-off'
  return ok('exists', say(status === 'running' ? running : off, { name, node }))
}

/**
 * Checks the config lock and the lock file. `allowed`: locks that do not prevent this run (a hibernated guest may be
 * started).
 */
export const unlockedChecks = (readings: GuestReadings, allowed: readonly string[] = []): RunCheck[] => [
  ...configLockChecks(readings, allowed),
  ...lockFileChecks(readings),
]

/** The guest exists, and neither quorum nor a lock keeps PVE from writing its configuration. */
export const editableGuestChecks = (readings: GuestReadings): RunCheck[] =>
  listChecks(guestExistsCheck(readings), quorateCheck(readings), unlockedChecks(readings))

/** Every change to a guest takes its lock file, and fails after waiting ten seconds (docs/dev/pve-behaviour.md §5.2). */
export function lockFileChecks({ guest, lockFile }: GuestReadings): RunCheck[] {
  if (!guest || !lockFile) return []
  const { node } = guest
  if (lockFile.state === 'timed-out') return [warn('lock-file', say('check.lock-file-timed-out', { node }))]
  const { command, pid } = lockFile
  return [{ ...block('lock-file', say('check.lock-file-held', { command, pid, node })), passes: true }]
}

export function configLockChecks({ guest, stuck }: GuestReadings, allowed: readonly string[]): RunCheck[] {
  const lock = guest?.lock
  if (!lock) return []
  if (allowed.includes(lock)) return [ok('lock', say('check.lock-fits', { lock }))]
  return [block('lock', say(stuck?.verdict === 'held-by-task' ? 'check.lock-held' : 'check.lock', { lock }))]
}

/**
 * Checks that QEMU responds, for changes that it carries out itself. Otherwise PVE would time out, and leave its lock
 * behind.
 */
export const qemuRespondsChecks = ({ guest }: GuestReadings): RunCheck[] =>
  guest?.status === 'running' && !guest.qemuAnswers ? [block('answers', say('power.frozen'))] : []

export const notTemplateChecks = ({ guest }: GuestReadings): RunCheck[] =>
  guest?.template ? [block('template', say('check.template', { name: guest.name }))] : []

/** PVE does not remove disks from a protected guest, or add them to a protected container. */
export const unprotectedChecks = (isProtected: boolean): RunCheck[] =>
  isProtected ? [block('protection', say('hardware.protected'))] : []

/** HA accepts requests for a guest in its error state but ignores them (docs/dev/pve-behaviour.md §14.1). */
export function haStateChecks({ guest }: { guest: Pick<GuestNow, 'ha' | 'vmid'> | null }): RunCheck[] {
  if (!guest?.ha.managed) return []
  const state = guest.ha.state ?? '?'
  // A start would fail again, as long as its cause has not been repaired.
  const instead = { runbook: 'ha-clear-error', input: { vmid: guest.vmid, wanted: 'stopped' } } as const
  if (state === 'error') return [{ ...block('ha', say('check.ha-error')), instead }]
  if (['fence', 'freeze', 'recovery', 'migrate', 'relocate'].includes(state))
    return [block('ha', say('check.ha-busy', { state }))]
  return [ok('ha', say('check.ha-way', { state }))]
}

export const notOwnGuestChecks = ({ self, guest }: GuestReadings): RunCheck[] =>
  self ? [warn('self', say('check.self', { name: guest?.name ?? '' }))] : []
