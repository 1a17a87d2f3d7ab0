import type { RunCheck, TranslatableMessage } from '@steward/contracts'
import { isAgentEnabled, isVersionAtLeast } from '@steward/pve-format'
import { hasCrashed } from '@steward/verdicts'
import * as z from 'zod'
import { pveAct } from '../../acts.ts'
import { block, defineRunbook, listChecks, inform, ok, warn } from '../../define-runbook.ts'
import { guestAclPath } from '../../permissions.ts'
import type { GuestNow, LiveTask, PveReader } from '../../pve-reader.ts'
import { say } from '../../say.ts'
import { stopTaskAct } from '../../shared/stop-task.ts'
import type { Step } from '../../step.ts'
import { guestExistsCheck, lockFileChecks } from '../../shared/guest/checks.ts'
import { requireGuest, readGuest, guestTitleParams, Vmid, type GuestReadings } from '../../shared/guest/read-guest.ts'
import { stopRequestFor } from './checks.ts'
import { powerStep, guestMovedReason } from './step.ts'

const Input = z.object({ vmid: Vmid, after: z.enum(['off', 'start']) })

/** Tasks that wait for the guest to shut down, and hold its lock file meanwhile. */
const waitingTypes = new Set(['qmshutdown', 'vzshutdown', 'qmreboot', 'vzreboot'])
/** A stop can make PVE end these shutdowns, but not restarts (docs/dev/pve-behaviour.md §4.16). */
const overruled = new Set(['qmshutdown', 'vzshutdown'])

/** A container's uptime depends on the system clock, which may be set back a little. */
const clockSlackSec = 5

type Readings = GuestReadings & {
  waiting: LiveTask | null
  /** Other running tasks of this guest: they hold the lock file too, and a stop would wait for them. */
  others: readonly LiveTask[]
  /** Whether the user started the waiting task, and may therefore end it without other permissions. */
  own: boolean
  /** PVE accepts `overrule-shutdown` here. */
  overrule: boolean
  agentOn: boolean
}

/**
 * Forces a guest off whose shutdown hangs: ends the waiting task and stops the guest, in one call if PVE can (8.2 and
 * later, not with HA, not for restarts), otherwise in two; proves that it is off; starts it again if requested.
 */
export const guestForceStop = defineRunbook<z.infer<typeof Input>, Readings>({
  // The former name of "Force stop". Stored runs, URLs and the message keys (`rescue.…`) contain it.
  id: 'guest-rescue',
  input: Input,
  replaces: ['guest-power', 'guest-agent'],
  read: readForceStop,
  title: ({ vmid }, { guest }) => say('rescue.title', guestTitleParams(vmid, guest)),
  checks: (_, readings) =>
    listChecks(guestExistsCheck(readings), readings.guest && checksFor(readings, readings.guest)),
  steps: ({ after }, readings) => {
    const guest = requireGuest(readings)
    const { waiting } = readings
    if (!waiting && !isBeyondShutdown(guest)) return []
    return [
      ...(waiting ? [lookAgain(guest, waiting)] : []),
      ...(waiting && readings.overrule
        ? [overrule(guest, waiting)]
        : [...(waiting ? [endTask(guest, waiting)] : []), forceOff(guest)]),
      staysOff(guest, after),
      // The guest hangs already, and must be stopped even if it cannot start again.
      ...(after === 'start' ? [powerStep('start', guest, { config: 'present', optional: true })] : []),
      ...(after === 'start' && readings.agentOn ? [agentAnswers(guest)] : []),
    ]
  },
  impact: ({ after }) => ({
    downtime: after === 'start' ? 'restart' : 'off',
    data: 'unsaved-work',
    says: say('rescue.costs'),
  }),
  permissions: [
    { privilege: 'VM.PowerMgmt', on: guestAclPath },

    (_, { guest, own, waiting }) =>
      own || !guest || !waiting ? [] : [{ path: `/nodes/${guest.node}`, privilege: 'Sys.Modify' }],
  ],
  next: ({ vmid, after }, { guest, agentOn }) => [
    ...(after === 'off'
      ? [
          {
            runbook: 'guest-power' as const,
            input: { vmid, action: 'start' as const },
            title: say('power.title-start', guestTitleParams(vmid, guest)),
          },
        ]
      : []),
    ...(guest?.kind === 'qemu' && !agentOn
      ? [
          {
            runbook: 'guest-agent' as const,
            input: { vmid },
            title: say('rescue.next-agent', guestTitleParams(vmid, guest)),
          },
        ]
      : []),
  ],
})

async function readForceStop({ vmid }: z.infer<typeof Input>, pve: PveReader): Promise<Readings> {
  const readings = await readGuest(vmid, pve)
  const { guest } = readings
  if (!guest) return { ...readings, waiting: null, others: [], own: false, overrule: false, agentOn: false }
  const tasks = (await pve.node.activeTasks(guest.node)).filter((task) => task.id === String(vmid))
  const waiting = tasks.find((task) => waitingTypes.has(task.type)) ?? null
  return {
    ...readings,
    waiting,
    others: tasks.filter((task) => !waitingTypes.has(task.type) && !/proxy|shell/.test(task.type)),
    // A task that was started with an API token also belongs to the token's user (docs/dev/pve-behaviour.md §4.4).
    own: waiting?.user.split('!')[0] === pve.user,
    overrule:
      waiting !== null &&
      overruled.has(waiting.type) &&
      !guest.ha.managed &&
      isVersionAtLeast((await pve.node.version(guest.node)) ?? '', '8.2'),
    agentOn: guest.kind === 'qemu' && isAgentEnabled((await pve.guest.config(guest)).values['agent']),
  }
}

function checksFor(readings: Readings, guest: GuestNow): RunCheck[] {
  const { waiting, others, own, overrule: oneCall } = readings
  if (!waiting && !isBeyondShutdown(guest))
    return [{ ...block('task', say('rescue.no-task')), instead: stopRequestFor(guest.vmid) }]
  return listChecks(
    waiting && inform('task', say('rescue.waits', { type: waiting.type, user: waiting.user })),
    others.map((task) => block(`task-${task.type}`, say('rescue.other-task', { type: task.type, user: task.user }))),
    guest.lock && block('lock', say('check.lock', { lock: guest.lock })),
    lockFileChecks(readings),
    guest.qemuAnswers ? ok('answers', say('rescue.qemu-answers')) : warn('answers', say('rescue.qemu-frozen')),
    waiting && ok('way', say(oneCall ? 'rescue.one-call' : guest.ha.managed ? 'rescue.by-ha' : 'rescue.two-calls')),
    own && ok('own', say('rescue.own')),
  )
}

/** A frozen or crashed VM can only be stopped, whether or not a shutdown waits for it. */
const isBeyondShutdown = ({ status, qemuAnswers, qmp }: GuestNow): boolean =>
  status === 'running' && (!qemuAnswers || hasCrashed(qmp))

const lookAgain = (guest: GuestNow, waiting: LiveTask): Step => ({
  id: 'look-again',
  title: say('rescue.step-look'),
  act: null,
  undo: 'nothing-to-undo',
  waitSec: 0,
  verify: (pve) => changedSince(pve, guest, waiting),
})

/** Accepts only the task that the plan has shown: a later one may be a new attempt by another user. */
async function changedSince(pve: PveReader, guest: GuestNow, waiting: LiveTask): Promise<TranslatableMessage | null> {
  const tasks = (await pve.node.activeTasks(guest.node)).filter((task) => task.id === String(guest.vmid))
  const otherTask = tasks.find((task) => task.upid !== waiting.upid && !/proxy|shell/.test(task.type))
  if (otherTask) return say('rescue.other-task', { type: otherTask.type, user: otherTask.user })
  return startedAnew(pve, guest)
}

/** The run may have waited for hours: a guest that was started again meanwhile must not be forced off. */
async function startedAnew(pve: PveReader, guest: GuestNow): Promise<TranslatableMessage | null> {
  const now = await pve.guest.find(guest.vmid)
  if (now?.node !== guest.node) return guestMovedReason(pve, guest)
  return now.status === 'running' && now.uptime + clockSlackSec < guest.uptime ? say('rescue.started-anew') : null
}

const forceOff = (guest: GuestNow): Step => ({
  ...powerStep('stop', guest),
  guard: (pve) => startedAnew(pve, guest),
})

function overrule(guest: GuestNow, waiting: LiveTask): Step {
  const { node, kind, vmid } = guest
  const stop = powerStep('stop', guest)
  return {
    ...stop,
    id: 'overrule',
    title: say('rescue.step-overrule', guestTitleParams(vmid, guest)),
    // Checked again right before, because the run may have been paused since the last check.
    guard: (pve) => changedSince(pve, guest, waiting),
    act: pveAct('POST /nodes/{node}/{kind}/{vmid}/status/stop', {
      path: { node, kind, vmid },
      parameters: { 'overrule-shutdown': true },
      shell: [kind === 'qemu' ? 'qm' : 'pct', 'stop', String(vmid), '--overrule-shutdown', '1'],
      task: { types: ['qmstop', 'vzstop'], id: String(vmid) },
    }),
  }
}

const endTask = ({ node }: GuestNow, waiting: LiveTask): Step => ({
  id: 'end-task',
  title: say('rescue.step-end-task'),
  act: stopTaskAct(node, waiting.upid),
  isAlreadyDone: async (pve) => !(await isAlive(pve, node, waiting)),
  verify: async (pve) => ((await isAlive(pve, node, waiting)) ? say('rescue.still-waits') : null),
  undo: { notPossible: say('rescue.undo') },
})

const isAlive = async (pve: PveReader, node: string, { upid }: LiveTask): Promise<boolean> =>
  (await pve.node.activeTasks(node)).some((task) => task.upid === upid)

/**
 * Checks twice that the guest is off, because HA or an active reboot may start it again at once. That is fine if it is
 * to be started anyway.
 */
function staysOff(guest: GuestNow, after: 'off' | 'start'): Step {
  const { vmid, uptime } = guest
  let seenOff = 0
  return {
    id: 'stays-off',
    title: say('rescue.step-off', guestTitleParams(vmid, guest)),
    act: null,
    undo: 'nothing-to-undo',
    async verify(pve) {
      const now = await pve.guest.find(vmid)
      if (after === 'start' && now?.status === 'running' && now.uptime < uptime) return null
      if (now?.status !== 'stopped') return say(after === 'start' ? 'rescue.not-off' : 'rescue.started-again')
      seenOff += 1
      return seenOff >= 2 ? null : say('rescue.not-off')
    },
  }
}

const agentAnswers = ({ vmid }: GuestNow): Step => ({
  id: 'agent',
  title: say('rescue.step-agent'),
  act: null,
  undo: 'nothing-to-undo',
  waitSec: 180,
  optional: true,
  async verify(pve) {
    const now = await pve.guest.find(vmid)
    return now && (await pve.guest.agent(now)) === 'answers' ? null : say('rescue.agent-silent')
  },
})
