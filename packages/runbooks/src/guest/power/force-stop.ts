import type { RunCheck, TranslatableMessage } from '@steward/contracts'
import { isAgentEnabled } from '@steward/pve-format'
import { hasCrashed } from '@steward/verdicts'
import * as z from 'zod'
import { block, defineRunbook, listChecks, inform, ok, warn } from '../../define-runbook.ts'
import { guestAclPath } from '../../permissions.ts'
import type { GuestNow, LiveTask, PveReader } from '../../pve-reader.ts'
import { say } from '../../say.ts'
import type { Step } from '../../step.ts'
import { guestExistsCheck, lockFileChecks } from '../../shared/guest/checks.ts'
import { requireGuest, readGuest, guestTitleParams, Vmid, type GuestReadings } from '../../shared/guest/read-guest.ts'
import { stopRequestFor } from './checks.ts'
import { powerStep, guestMovedReason } from './step.ts'
import { canOverrule, endTaskStep, isOwnTask, isWaitingTask, stopAct } from './waiting-tasks.ts'

const Input = z.object({ vmid: Vmid, after: z.enum(['off', 'start']) })

/** A container's uptime depends on the system clock, which may be set back a little. */
const clockSlackSec = 5

type Readings = GuestReadings & {
  waiting: LiveTask | null
  /** That task has ended, and the guest still runs. The steps are the same, so that a plan from before stays valid. */
  hasGivenUp?: true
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
  traits: { batchTitle: ({ length: count }) => say('many.title-rescue', { count }) },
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
        : [...(waiting ? [endTaskStep(guest.node, waiting)] : []), forceOff(guest)]),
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

    (_, { guest, own, waiting, hasGivenUp }) =>
      own || hasGivenUp || !guest || !waiting ? [] : [{ path: `/nodes/${guest.node}`, privilege: 'Sys.Modify' }],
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
  const [running] = tasks.filter(isWaitingTask).toSorted((a, b) => a.startedAt - b.startedAt)
  const waiting = running ?? (await findAbandonedTask(guest, pve))
  return {
    ...readings,
    waiting,
    ...(waiting && !running && { hasGivenUp: true }),
    others: tasks.filter((task) => !isWaitingTask(task) && !/proxy|shell/.test(task.type)),
    own: waiting !== null && isOwnTask(waiting, pve),
    overrule: waiting !== null && (await canOverrule([waiting], { node: guest.node, isHa: guest.ha.managed }, pve)),
    agentOn: guest.kind === 'qemu' && isAgentEnabled((await pve.guest.config(guest)).values['agent']),
  }
}

/** The last shutdown or reboot that has failed since the guest was started. */
async function findAbandonedTask({ node, vmid, status, uptime }: GuestNow, pve: PveReader): Promise<LiveTask | null> {
  const ended =
    status === 'running' ? await pve.get('/nodes/{node}/tasks', { node, vmid, errors: true, limit: 20 }) : []
  const [last] = ended
    .filter((task) => isWaitingTask(task) && task.starttime + clockSlackSec >= pve.now() - uptime)
    .toSorted((a, b) => (b.endtime ?? 0) - (a.endtime ?? 0))
  return last
    ? { upid: last.upid, type: last.type, id: String(vmid), user: last.user, startedAt: last.starttime }
    : null
}

function checksFor(readings: Readings, guest: GuestNow): RunCheck[] {
  const { waiting, hasGivenUp, others, own, overrule: oneCall } = readings
  if (!waiting && !isBeyondShutdown(guest))
    return [{ ...block('task', say('rescue.no-task')), instead: stopRequestFor(guest.vmid) }]
  return listChecks(
    waiting &&
      inform('task', say(hasGivenUp ? 'rescue.gave-up' : 'rescue.waits', { type: waiting.type, user: waiting.user })),
    others.map((task) => block(`task-${task.type}`, say('rescue.other-task', { type: task.type, user: task.user }))),
    guest.lock && block('lock', say('check.lock', { lock: guest.lock })),
    lockFileChecks(readings),
    guest.qemuAnswers ? ok('answers', say('rescue.qemu-answers')) : warn('answers', say('rescue.qemu-frozen')),
    waiting &&
      !hasGivenUp &&
      ok('way', say(oneCall ? 'rescue.one-call' : guest.ha.managed ? 'rescue.by-ha' : 'rescue.two-calls')),
    own && !hasGivenUp && ok('own', say('rescue.own')),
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
  const { vmid } = guest
  const stop = powerStep('stop', guest)
  return {
    ...stop,
    id: 'overrule',
    title: say('rescue.step-overrule', guestTitleParams(vmid, guest)),
    // Checked again right before, because the run may have been paused since the last check.
    guard: (pve) => changedSince(pve, guest, waiting),
    act: stopAct(guest, true),
  }
}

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
