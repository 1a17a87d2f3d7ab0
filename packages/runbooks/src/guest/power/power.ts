import {
  type RunRequest,
  shutdownHangAfterSec,
  type RunCheck,
  type RunImpact,
  type TranslatableMessage,
} from '@steward/contracts'
import * as z from 'zod'
import { pveAct, type PveAct } from '../../acts.ts'
import { block, defineRunbook, ok, warn } from '../../define-runbook.ts'
import { takesSpace, type Effect, type StartsGuest } from '../../effects/effect.ts'
import { guestAclPath } from '../../permissions.ts'
import type { GuestNow, LiveTask, PveReader, TaskEndNow } from '../../pve-reader.ts'
import type { PveWrite } from '../../pve-write.ts'
import { say, type RunMessageKey } from '../../say.ts'
import type { Step } from '../../step.ts'
import { upgradeWithDefaults } from '../../stored-readings.ts'
import { type Json } from '../../text.ts'
import {
  configLockChecks,
  guestExistsCheck,
  lockFileChecks,
  notTemplateChecks,
  quorateCheck,
} from '../shared/checks.ts'
import { isLockHeldByCleanUp } from '../shared/lock-file.ts'
import { requireGuest, readGuest, guestTitleParams, Vmid, type GuestReadings } from '../shared/read-guest.ts'
import { readVmStateStorage, type VmStateStorage } from '../snapshot/vmstate.ts'
import { awaitPageStep } from './await-page.ts'

export const powerActions = ['start', 'shutdown', 'stop', 'reboot', 'reset', 'pause', 'hibernate', 'resume'] as const
export type PowerAction = (typeof powerActions)[number]

const Input = z.object({
  vmid: Vmid,
  action: z.enum(powerActions),
  /** A start or reboot only succeeds once the guest's confirmed web page answers. */
  awaitPage: z.boolean().optional(),
})
type Readings = GuestReadings & {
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

type Way = {
  call: Extract<PveWrite, `${string}{vmid}/status/${string}`>
  parameters?: { todisk: true }
  /**
   * Task types for VMs, containers and guests of HA (qemu-server: src/PVE/API2/Qemu.pm; pve-container:
   * src/PVE/API2/LXC/Status.pm).
   */
  tasks: readonly string[]
  shell: (vmid: number, tool: string) => readonly string[]
  reached(guest: GuestNow, before: Before, now: number): boolean
  undo: Step['undo']
  impact: RunImpact
}
type Before = { uptime: number; at: number }

const off = (guest: GuestNow) => guest.status === 'stopped'
/** Whether the guest is running and not paused: PVE also reports "running" if QEMU was paused or waits for its disk. */
const runs = (guest: GuestNow) =>
  guest.status === 'running' &&
  (guest.qmp === null || guest.qmp === 'running') &&
  guest.lock !== 'suspending' &&
  guest.lock !== 'suspended'
const restarted = (guest: GuestNow, { at }: Before, now: number) =>
  guest.status === 'running' && guest.uptime <= now - at + 2
/** Uptimes are rounded, and read a moment after the clock. */
const hasStartedSince = (guest: GuestNow, before: Before, now: number) =>
  before.at > 0 && guest.status === 'running' && now - guest.uptime > before.at + 2
const cannotGoBack = (key: RunMessageKey): Step['undo'] => ({ notPossible: say(key) })
const quiet: RunImpact = { downtime: 'none', data: 'none', says: null }

const ways: Readonly<Record<PowerAction, Way>> = {
  start: {
    call: 'POST /nodes/{node}/{kind}/{vmid}/status/start',
    tasks: ['qmstart', 'vzstart', 'hastart'],
    shell: (vmid, tool) => [tool, 'start', String(vmid)],
    reached: runs,
    undo: cannotGoBack('power.undo-start'),
    impact: quiet,
  },
  shutdown: {
    call: 'POST /nodes/{node}/{kind}/{vmid}/status/shutdown',
    tasks: ['qmshutdown', 'vzshutdown', 'hastop'],
    shell: (vmid, tool) => [tool, 'shutdown', String(vmid)],
    reached: off,
    undo: cannotGoBack('power.undo-shutdown'),
    impact: { downtime: 'off', data: 'none', says: null },
  },
  stop: {
    call: 'POST /nodes/{node}/{kind}/{vmid}/status/stop',
    tasks: ['qmstop', 'vzstop', 'hastop'],
    shell: (vmid, tool) => [tool, 'stop', String(vmid)],
    reached: off,
    undo: cannotGoBack('power.undo-off'),
    impact: { downtime: 'off', data: 'unsaved-work', says: say('power.stop-costs') },
  },
  reboot: {
    call: 'POST /nodes/{node}/{kind}/{vmid}/status/reboot',
    tasks: ['qmreboot', 'vzreboot'],
    shell: (vmid, tool) => [tool, 'reboot', String(vmid)],
    reached: restarted,
    undo: cannotGoBack('power.undo-reboot'),
    impact: { downtime: 'restart', data: 'none', says: null },
  },
  reset: {
    call: 'POST /nodes/{node}/qemu/{vmid}/status/reset',
    tasks: ['qmreset'],
    shell: (vmid, tool) => [tool, 'reset', String(vmid)],
    // The process stays the same, so only the task's end shows a reset.
    reached: runs,
    undo: cannotGoBack('power.undo-reboot'),
    impact: { downtime: 'restart', data: 'unsaved-work', says: say('power.stop-costs') },
  },
  pause: {
    call: 'POST /nodes/{node}/{kind}/{vmid}/status/suspend',
    tasks: ['qmpause'],
    shell: (vmid, tool) => [tool, 'suspend', String(vmid)],
    reached: (guest) => guest.qmp === 'paused',
    undo: 'nothing-to-undo',
    impact: { downtime: 'paused', data: 'none', says: null },
  },
  hibernate: {
    call: 'POST /nodes/{node}/{kind}/{vmid}/status/suspend',
    parameters: { todisk: true },
    tasks: ['qmsuspend'],
    shell: (vmid, tool) => [tool, 'suspend', String(vmid), '--todisk', '1'],
    reached: (guest) => off(guest) && guest.lock === 'suspended',
    undo: cannotGoBack('power.undo-hibernate'),
    impact: { downtime: 'off', data: 'none', says: null },
  },
  resume: {
    call: 'POST /nodes/{node}/{kind}/{vmid}/status/resume',
    tasks: ['qmresume'],
    shell: (vmid, tool) => [tool, 'resume', String(vmid)],
    reached: runs,
    undo: 'nothing-to-undo',
    impact: quiet,
  },
}

/** Start, shut down, stop, restart, reset, pause, hibernate and resume: one step, proved by the guest's real state. */
export const guestPower = defineRunbook<z.infer<typeof Input>, Readings>({
  id: 'guest-power',
  input: Input,
  subject: ({ vmid }) => ({ kind: 'guest', id: String(vmid) }),
  async read({ vmid, action, awaitPage }, pve) {
    const readings = await readGuest(vmid, pve)
    const asks = action === 'shutdown' || action === 'reboot'
    const { guest } = readings
    if (!guest) return { ...readings, agent: null, atWork: null, atWorkSec: null }
    const atWork = await taskOn(guest, pve)
    return {
      ...readings,
      agent: asks ? await pve.guest.agent(guest) : null,
      atWork,
      ...(awaitPage && {
        webPage: action === 'start' || action === 'reboot' ? pve.guestUpdate.webPage(vmid, '') : null,
      }),
      // The node's clock may be ahead.
      atWorkSec: atWork && Math.max(0, pve.now() - atWork.startedAt),
      ...(action === 'hibernate' && guest.kind === 'qemu' && { state: await readVmStateStorage(guest, pve) }),
    }
  },
  stored: upgradeWithDefaults(2, { atWorkSec: null }),
  title: ({ vmid, action }, { guest }) => say(`power.title-${action}`, guestTitleParams(vmid, guest)),
  checks: ({ action }, readings) => [
    guestExistsCheck(readings),
    ...(readings.guest ? checksFor(action, readings, readings.guest) : []),
  ],
  steps({ action }, readings) {
    const guest = requireGuest(readings)
    const step = powerStep(action, guest, willStart(action, guest) ? { config: 'present' } : {})
    if (readings.webPage) return [step, awaitPageStep(guest.vmid, readings.webPage)]
    // Steward cannot see itself paused.
    return [readings.self && action === 'pause' ? { ...step, provenByTask: true, verify: async () => null } : step]
  },
  effects: (_, { guest, state }) =>
    guest && state ? [takesSpace({ node: guest.node, storage: state.storage }, 'memory', guest.memory)] : [],
  impact: ({ action }, { guest }) =>
    isOffAlready(action, guest)
      ? quiet
      : guest?.ha.managed && action === 'shutdown'
        ? { downtime: 'off', data: 'unsaved-work', says: say('power.ha-shutdown-forces') }
        : ways[action].impact,
  next: ({ vmid, action }, { guest }) =>
    action === 'shutdown' || action === 'stop'
      ? [
          {
            runbook: 'guest-power',
            input: { vmid, action: 'start' },
            title: say('power.title-start', guestTitleParams(vmid, guest)),
          },
        ]
      : [],
  alternatives: ({ vmid, action }, { guest }) =>
    action === 'shutdown' || action === 'reboot'
      ? [
          {
            runbook: 'guest-power',
            input: { vmid, action: 'stop' },
            title: say('power.title-stop', guestTitleParams(vmid, guest)),
          },
        ]
      : [],
  permissions: [
    { privilege: 'VM.PowerMgmt', on: guestAclPath },
    ({ vmid, action }, { state }) => [
      ...(action === 'hibernate' ? [{ path: `/vms/${vmid}`, privilege: 'VM.Config.Disk' }] : []),
      ...(state ? [{ path: `/storage/${state.storage}`, privilege: 'Datastore.AllocateSpace' }] : []),
    ],
  ],
})

/** Locks that PVE ignores for this action: a hibernated guest can be started, and a mounted container can be killed. */
function lockedAllowed(action: PowerAction, { status, kind, lock }: GuestNow): readonly string[] {
  if (action === 'start' || action === 'resume') return ['suspended']
  // A guest that is off needs no stop, and none is sent.
  if (status === 'stopped') return [lock ?? '']
  return kind === 'lxc' && action === 'stop' ? ['mounted'] : []
}

function checksFor(action: PowerAction, readings: Readings, guest: GuestNow): RunCheck[] {
  const starts = action === 'start' || action === 'resume'
  return [
    ...(starts || action === 'hibernate' ? [quorateCheck(readings)] : []),
    ...notTemplateChecks(readings),
    ...(readings.webPage === null ? [warn('web-page', say('power.no-page'))] : []),
    ...configLockChecks(readings, lockedAllowed(action, guest)),
    ...(isOffAlready(action, guest) || (starts && runs(guest)) ? [] : lockFileChecks(readings)),
    // PVE would shut the container down first and then find that it cannot start it.
    ...(action === 'reboot' && guest.kind === 'lxc' && guest.lock !== null
      ? [block('restart', say('power.locked-container'))]
      : []),
    ...stateFits(action, readings, guest),
  ]
}

/** Actions that QEMU itself carries out, over QMP. */
const byQemu: readonly PowerAction[] = ['shutdown', 'reboot', 'reset', 'pause', 'hibernate', 'resume']
const beforeRun = new Set(['paused', 'prelaunch', 'suspended'])

/** Consoles hold no lock, and a backup has a lock in the configuration instead. */
const holdsNothing = /proxy|shell|^vzdump$/

const taskOn = async (guest: GuestNow, pve: PveReader): Promise<LiveTask | null> =>
  (await pve.guest.tasks(guest)).find((task) => !holdsNothing.test(task.type)) ?? null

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

/** A restart by PVE also creates a new process. */
const willStart = (action: PowerAction, { status }: GuestNow): boolean =>
  (action === 'start' && status === 'stopped') || action === 'reboot'

/** Whether the action would turn off a guest that is already off. Nothing is sent in that case. */
const isOffAlready = (action: PowerAction, guest: GuestNow | null) =>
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
  if (isOffAlready(action, guest)) return [ok('state', say('power.off-already'))]
  if ((action === 'start' || action === 'resume') && runs(guest)) return [ok('state', say('power.on-already'))]
  const busy = busyChecks(action, readings, guest)
  if (busy.length > 0) return busy
  if (status === 'running' && !guest.qemuAnswers) return frozen(action, guest)
  const odd = status === 'running' && !runs(guest) ? oddState(action, readings, guest) : []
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

type StartOptions = Pick<StartsGuest, 'config' | 'optional'>

function effectsOf(action: PowerAction, guest: GuestNow, start: StartOptions): Effect[] {
  const after = action === 'reset' ? 'restarts' : action === 'pause' ? 'paused' : null
  const stops: Effect = { kind: 'stops-guest', node: guest.node, guest, ...(after && { after }) }
  const starts = { kind: 'starts-guest', node: guest.node, guest, ...start } as const
  return action === 'start' || action === 'resume' ? [starts] : action === 'reboot' ? [stops, starts] : [stops]
}

/** The step of one power action, also used by other runs. */
export function powerStep(action: PowerAction, guest: GuestNow, start: StartOptions = {}): Step {
  const way = ways[action]
  const { vmid, node, kind } = guest
  // If the storage is still full, QEMU pauses again within a second: one check is not enough.
  const readers = action === 'resume' && guest.qmp === 'io-error' ? 2 : 1
  let good = 0
  // If the start after a reboot fails, the process still exists for a moment.
  const staysSec = action === 'reboot' ? 3 : 0
  let since = Infinity
  return {
    id: action,
    title: say(`power.title-${action}`, guestTitleParams(vmid, guest)),
    act: powerAct(way, guest),
    effects: effectsOf(action, guest, start),
    isAlreadyDone: async (pve) => {
      if (action === 'reboot' || action === 'reset') return false
      const now = await pve.guest.find(vmid)
      return now !== null && way.reached(now, { uptime: 0, at: 0 }, pve.now())
    },
    guard: (pve) => guestMovedReason(pve, guest),
    capture: async (pve) => ({ uptime: (await pve.guest.find(vmid))?.uptime ?? 0, at: pve.now() }),
    ...(action === 'reset' && { neverRepeat: say('power.once-reset') }),
    ...(action === 'reboot' && { neverRepeat: say('power.once-reboot') }),
    retry: (end, pve, before) => sentTooEarly({ end, pve, before, node, vmid }),
    // A failed hibernation leaves a lock, and a container is already off when its restart fails.
    atomic: action !== 'hibernate' && !(action === 'reboot' && kind === 'lxc'),
    async isUnchanged(pve) {
      const now = await pve.guest.find(vmid)
      return now !== null && now.status === guest.status && now.lock === guest.lock && now.uptime >= guest.uptime
    },
    explainFailure({ words }) {
      const gone = /volume '([^']+:iso\/[^']+)' does not exist/.exec(words)?.[1]
      if (gone !== undefined) return say('power.no-media', { volid: gone, node })
      const volid = /volume '([^']+)' does not exist/.exec(words)?.[1]
      if (volid !== undefined) return say('power.no-volume', { volid, node })
      const storage = /storage '([^']+)' does not exist/.exec(words)?.[1]
      if (storage !== undefined) return say('power.no-storage', { storage })
      if (/startup for container '\d+' failed/.test(words))
        return say('power.container-failed', { name: guest.name, node })
      return ignored.test(words) ? say('power.ignored', { name: guest.name }) : null
    },
    verify: async (pve, before) => {
      const now = await pve.guest.find(vmid)
      if (!now) return say('power.gone')
      // Steward cannot see its own guest off, but a new uptime shows that it was.
      if (way.impact.downtime === 'off' && pve.self.vmid === vmid && hasStartedSince(now, toBefore(before), pve.now()))
        return null
      good = way.reached(now, toBefore(before), pve.now()) ? good + 1 : 0
      since = good === 0 ? Infinity : Math.min(since, pve.now())
      return good >= readers && pve.now() - since >= staysSec
        ? null
        : say(kind === 'qemu' && now.qmp ? 'power.is-still' : 'power.is-still-plain', { state: now.qmp ?? now.status })
    },
    // HA accepts the request at once and acts 10 to 40 s later (docs/dev/pve-behaviour.md §4.6).
    waitSec: guest.ha.managed ? 180 : action === 'reboot' ? 60 : 20,
    undo: way.undo,
    ...((action === 'shutdown' || action === 'stop') && {
      leavesGuest: {
        how: 'off',
        name: guest.name,
        is: async (pve) => (await pve.guest.find(vmid))?.status === 'stopped',
      },
    }),
  }
}

function powerAct(way: Way, { vmid, node, kind }: GuestNow): PveAct {
  return pveAct(
    way.call,
    { node, kind, vmid },
    {
      node,
      parameters: way.parameters ?? {},
      shell: way.shell(vmid, kind === 'qemu' ? 'qm' : 'pct'),
      task: { types: way.tasks, id: String(vmid) },
    },
  )
}

/** Checks that the guest was neither moved nor removed since the plan was made. */
export async function guestMovedReason(pve: PveReader, planned: GuestNow): Promise<TranslatableMessage | null> {
  const now = await pve.guest.find(planned.vmid)
  if (!now) return say('power.gone')
  return now.node === planned.node ? null : say('power.moved', { node: now.node })
}

const toBefore = (before: Json): Before => {
  if (before === null || typeof before !== 'object' || !('uptime' in before)) return { uptime: 0, at: 0 }
  return { uptime: Number(before['uptime']), at: Number(before['at']) }
}

/** PVE's messages after the whole timeout for a shutdown. */
const ignored = /powerdown failed - got timeout|container did not stop/

type Failed = { end: TaskEndNow; pve: PveReader; before: Json; node: string; vmid: number }

/**
 * A request within seconds of a start is lost, and PVE waits for its whole timeout; a second request works
 * (docs/dev/pve-behaviour.md §4.17). The same applies after PVE's own clean-up.
 */
async function sentTooEarly({ end, pve, before, node, vmid }: Failed): ReturnType<typeof isLockHeldByCleanUp> {
  const { uptime } = toBefore(before)
  if (/powerdown failed - got timeout/.test(end.words) && uptime > 0 && uptime < 20)
    return { says: say('power.again-too-early'), afterSec: 0 }
  return isLockHeldByCleanUp(end, pve, { node, vmid })
}
