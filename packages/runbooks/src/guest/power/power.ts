import { propertiesOf } from '@steward/contracts'
import * as z from 'zod'
import { defineRunbook, listChecks, noImpact } from '../../define-runbook.ts'
import { takesSpace } from '../../effect.ts'
import { guestAclPath } from '../../permissions.ts'
import type { GuestNow, LiveTask, PveReader } from '../../pve-reader.ts'
import { say } from '../../say.ts'
import { upgradeWithDefaults } from '../../stored-readings.ts'
import { guestExistsCheck } from '../../shared/guest/checks.ts'
import { requireGuest, readGuest, guestTitleParams, Vmid } from '../../shared/guest/read-guest.ts'
import { readVmStateStorage } from '../snapshot/vmstate.ts'
import { powerActions, actionDefinitions, type PowerAction } from './actions.ts'
import { awaitPageStep } from './await-page.ts'
import { checksFor, isOffAlready, type Readings } from './checks.ts'
import { powerStep } from './step.ts'

const Input = z.object({
  vmid: Vmid,
  action: z.enum(powerActions),
  /** A start or reboot only succeeds once the guest's confirmed web page answers. */
  awaitPage: z.boolean().optional(),
})
/** Start, shut down, stop, restart, reset, pause, hibernate and resume: one step, proved by the guest's real state. */
export const guestPower = defineRunbook<z.infer<typeof Input>, Readings>({
  id: 'guest-power',
  input: Input,
  traits: {
    batchTitle(inputs) {
      const [only, ...others] = new Set(inputs.map((input) => propertiesOf(input)['action']))
      const action = (['start', 'shutdown', 'stop', 'reboot'] as const).find((titled) => titled === only)
      return action && others.length === 0 ? say(`many.title-${action}`, { count: inputs.length }) : null
    },
  },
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
  checks: ({ action }, readings) =>
    listChecks(guestExistsCheck(readings), readings.guest && checksFor(action, readings, readings.guest)),
  steps({ action }, readings) {
    const guest = requireGuest(readings)
    const step = powerStep(action, guest, willStart(action, guest) ? { config: 'present' } : {})
    if (readings.webPage) return [step, awaitPageStep(guest.vmid, readings.webPage)]
    // While its own guest is paused, Steward cannot read that state, so only the task proves the pause.
    return [readings.self && action === 'pause' ? { ...step, provenByTask: true, verify: async () => null } : step]
  },
  effects: (_, { guest, state }) =>
    guest && state ? [takesSpace({ node: guest.node, storage: state.storage }, 'memory', guest.memory)] : [],
  impact: ({ action }, { guest }) =>
    isOffAlready(action, guest)
      ? noImpact
      : guest?.ha.managed && action === 'shutdown'
        ? { downtime: 'off', data: 'unsaved-work', says: say('power.ha-shutdown-forces') }
        : actionDefinitions[action].impact,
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

/** Consoles hold no lock, and a backup has a lock in the configuration instead. */
const holdsNothing = /proxy|shell|^vzdump$/

const taskOn = async (guest: GuestNow, pve: PveReader): Promise<LiveTask | null> =>
  (await pve.guest.tasks(guest)).find((task) => !holdsNothing.test(task.type)) ?? null

/** A restart by PVE also creates a new process. */
const willStart = (action: PowerAction, { status }: GuestNow): boolean =>
  (action === 'start' && status === 'stopped') || action === 'reboot'
