import { type RunRequest, shutdownHangAfterSec, type RunCheck } from '@steward/contracts'
import { hasCrashed } from '@steward/verdicts'
import { block, listChecks, inform, ok, warn } from '../../define-runbook.ts'
import type { GuestNow, LiveTask } from '../../pve-reader.ts'
import { say } from '../../say.ts'
import { configLockChecks, lockFileChecks, notTemplateChecks } from '../../shared/guest/checks.ts'
import type { GuestReadings } from '../../shared/guest/read-guest.ts'
import { quorateCheck } from '../../shared/quorum.ts'
import type { VmStateStorage } from '../snapshot/vmstate.ts'
import { isRunning, type PowerAction } from './actions.ts'

export type Readings = GuestReadings & {
  agent: 'answers' | 'silent' | 'not-asked' | null
  /** A running task that holds the guest's lock file: any other request would fail after ten seconds. */
  atWork: LiveTask | null
  /** How long that task has been running. */
  atWorkSec: number | null
  /** Only for hibernating. */
  state?: VmStateStorage
  /** Only with `awaitPage`. */
  webPage?: string | null
}

/** Locks that PVE ignores for this action: a hibernated guest can be started, and a mounted container can be killed. */
function lockedAllowed(action: PowerAction, { status, kind, lock }: GuestNow): readonly string[] {
  if (action === 'start' || action === 'resume') return ['suspended']
  // A guest that is off needs no stop, and none is sent.
  if (status === 'stopped') return [lock ?? '']
  return kind === 'lxc' && action === 'stop' ? ['mounted'] : []
}

export function checksFor(action: PowerAction, readings: Readings, guest: GuestNow): RunCheck[] {
  const starts = action === 'start' || action === 'resume'
  return listChecks(
    (starts || action === 'hibernate') && quorateCheck(readings),
    notTemplateChecks(readings),
    readings.webPage === null && warn('web-page', say('power.no-page')),
    configLockChecks(readings, lockedAllowed(action, guest)),
    !isOffAlready(action, guest) && !(starts && isRunning(guest)) && lockFileChecks(readings),
    // PVE would shut the container down first and then find that it cannot start it.
    action === 'reboot' &&
      guest.kind === 'lxc' &&
      guest.lock !== null &&
      block('restart', say('power.locked-container')),
    stateFits(action, readings, guest),
  )
}

/** Actions that QEMU itself carries out, over QMP. */
const byQemu: readonly PowerAction[] = ['shutdown', 'reboot', 'reset', 'pause', 'hibernate', 'resume']
const beforeRun = new Set(['paused', 'prelaunch', 'suspended'])

/** A shutdown that hangs can be forced; other tasks have to end first. HA queues its own requests. */
function busyChecks(action: PowerAction, { atWork, atWorkSec }: Readings, { ha, vmid }: GuestNow): RunCheck[] {
  if (!atWork || (ha.managed && ['start', 'shutdown', 'stop'].includes(action))) return []
  const { type, user } = atWork
  const request = /^(?:qm|vz)(shutdown|reboot)$/.exec(type)?.[1]
  // Stop and Reset are meant to force a guest that does not shut down.
  if (
    request !== undefined &&
    atWorkSec !== null &&
    atWorkSec < shutdownHangAfterSec &&
    action !== 'stop' &&
    action !== 'reset'
  )
    return [
      block('task', say(request === 'reboot' ? 'power.reboot-began' : 'power.shutdown-began', { seconds: atWorkSec })),
    ]
  return [
    request !== undefined
      ? {
          ...block('task', say('power.shutdown-waits')),
          instead: { runbook: 'guest-rescue', input: { vmid, after: action === 'reboot' ? 'start' : 'off' } },
        }
      : block('task', say('power.task-holds', { type, user })),
  ]
}

/** Whether the action would turn off a guest that is already off. Nothing is sent in that case. */
export const isOffAlready = (action: PowerAction, guest: GuestNow | null) =>
  (action === 'stop' || action === 'shutdown') && guest?.status === 'stopped'

function stateFits(action: PowerAction, readings: Readings, guest: GuestNow): RunCheck[] {
  const { kind, status, ha } = guest
  if (kind === 'lxc' && ['reset', 'pause', 'hibernate', 'resume'].includes(action))
    return [block('kind', say('power.not-for-containers'))]
  if (ha.managed && action === 'hibernate') return [block('ha', say('power.ha-no-hibernate'))]
  const sleeps = action === 'resume' && guest.lock === 'suspended'
  if (status !== 'running' && !sleeps && ['reboot', 'reset', 'pause', 'hibernate', 'resume'].includes(action))
    return [block('state', say('power.is-off'))]
  if (readings.state && readings.state.devices.length > 0)
    return [block('devices', say('power.passthrough', { devices: readings.state.devices.join(', ') }))]
  if (isOffAlready(action, guest)) return [inform('state', say('power.off-already'))]
  if ((action === 'start' || action === 'resume') && isRunning(guest)) return [inform('state', say('power.on-already'))]
  const busy = busyChecks(action, readings, guest)
  if (busy.length > 0) return busy
  if (status === 'running' && !guest.qemuAnswers) return frozen(action, guest)
  const odd = status === 'running' && !isRunning(guest) ? oddState(action, readings, guest) : []
  if (odd.length > 0) return odd
  return action === 'shutdown' || action === 'reboot' ? [listens(kind, readings.agent)] : []
}

/** The run that stops a guest, which messages refer to with “Use Stop”. */
export const stopRequestFor = (vmid: number): RunRequest => ({
  runbook: 'guest-power',
  input: { vmid, action: 'stop' },
})

/** If the process does not respond, PVE waits 60 s for it and 10 s after SIGTERM before it kills the process. */
const frozen = (action: PowerAction, { vmid }: GuestNow): RunCheck[] =>
  action === 'stop'
    ? [warn('answers', say('rescue.qemu-frozen'))]
    : byQemu.includes(action)
      ? [{ ...block('answers', say('power.frozen')), instead: stopRequestFor(vmid) }]
      : []

/** PVE reports "running" although the guest is paused, or was paused by QEMU because of a write error. */
function oddState(action: PowerAction, { stuck }: Readings, { qmp, ha, vmid }: GuestNow): RunCheck[] {
  const state = qmp ?? ''
  if (state === 'inmigrate' && (action === 'start' || action === 'resume'))
    return [{ ...block('state', say('power.incoming')), instead: stopRequestFor(vmid) }]
  const needsGuest = ['start', 'resume', 'reboot'].includes(action) || (action === 'shutdown' && !ha.managed)
  if (needsGuest && hasCrashed(state))
    return [{ ...block('state', say('power.crashed', { state })), instead: stopRequestFor(vmid) }]
  if (action === 'start')
    return [block('state', say(state === 'prelaunch' ? 'power.left-process' : 'power.stands-still', { state }))]
  if (action === 'resume' && state === 'prelaunch') return [warn('state', say('power.never-ran'))]
  if (action === 'resume' && stuck?.verdict === 'storage-full')
    return [warn('storage', say('power.storage-full', { storage: String(stuck.params['storage'] ?? '') }))]
  if (state === 'io-error' && (action === 'reset' || action === 'pause' || action === 'hibernate'))
    return [block('state', say('power.io-error-first'))]
  if (action === 'reset' && beforeRun.has(state)) return [block('state', say('power.reset-paused'))]
  if (action !== 'shutdown' && action !== 'reboot') return []
  if (beforeRun.has(state)) return [block('state', say('power.is-paused'))]
  // A shutdown by HA ends with a stop, even if the guest does not react.
  return ha.managed && action === 'shutdown' ? [] : [block('state', say('power.hears-nothing', { state }))]
}

/** Whether the guest can react to the request. */
const listens = (kind: GuestNow['kind'], agent: Readings['agent']): RunCheck =>
  kind === 'lxc'
    ? ok('listens', say('power.container-listens'))
    : agent === 'answers' || agent === 'not-asked'
      ? ok('listens', say(agent === 'answers' ? 'power.agent-listens' : 'power.agent-asked'))
      : warn('listens', say(agent === 'silent' ? 'power.agent-silent' : 'power.acpi-only'))
