import { isAgentEnabled, parseAgent, parseDisks, printProperty } from '@steward/pve-format'
import type { RunCheck } from '@steward/contracts'
import * as z from 'zod'
import { block, defineRunbook, listChecks, noImpact, inform, ok, warn } from '../../define-runbook.ts'
import type { GuestNow, PveReader } from '../../pve-reader.ts'
import { say } from '../../say.ts'
import { quorateCheck } from '../../shared/quorum.ts'
import type { Step } from '../../step.ts'
import { powerStep } from '../power/step.ts'
import { guestExistsCheck, notTemplateChecks, unlockedChecks } from '../../shared/guest/checks.ts'
import { requireGuest, readGuest, guestTitleParams, Vmid, type GuestReadings } from '../../shared/guest/read-guest.ts'
import { touched } from '../../touched.ts'
import { agentCommands } from './agent-commands.ts'
import {
  configChangeStep,
  readingsOfChange,
  changesNothing,
  permissionsForChange,
  noChange,
  type ChangeReadings,
} from './config-change.ts'

const Input = z.object({ vmid: Vmid })
type Readings = GuestReadings &
  ChangeReadings & {
    agent: 'answers' | 'silent' | 'not-asked' | null
    /** The running process has the agent's device, which is only created at a start with the option enabled. */
    device: boolean
    ostype: string
    /** The guest has a cloud-init drive without custom vendor data. */
    vendorData: boolean
  }

export { isAgentEnabled }

/**
 * Sets up the guest agent: enables the option, stops and starts the guest to create the device (a reboot from inside
 * keeps the old process), has the user install the package, and verifies it with a ping. Steps that are already done
 * are skipped.
 */
export const guestAgent = defineRunbook<z.infer<typeof Input>, Readings>({
  id: 'guest-agent',
  changes: ['agent'],
  input: Input,
  read: ({ vmid }, pve) => readAgent(vmid, pve),
  title: ({ vmid }, { guest }) => say('agent.title', guestTitleParams(vmid, guest)),
  checks: (_, readings) =>
    listChecks(guestExistsCheck(readings), readings.guest && checksFor(readings, readings.guest)),
  steps: (_, readings) => (readings.guest?.kind === 'lxc' ? [] : stepsFor(readings, requireGuest(readings))),
  impact: (_, { guest, device }) => ({
    ...noImpact,
    downtime: guest?.status === 'running' && !device ? 'restart' : 'none',
  }),
  permissions: [
    { privilege: 'VM.Config.Options' },
    ({ vmid }, readings) => [
      ...(readings.guest ? permissionsForChange(readings.guest, readings) : []),
      ...(readings.device ? [] : [{ path: `/vms/${vmid}`, privilege: 'VM.PowerMgmt' }]),
      // Before PVE 9, the ping required VM.Monitor.
      { path: `/vms/${vmid}`, privilege: 'VM.GuestAgent.Audit', or: 'VM.Monitor' },
    ],
  ],
})

async function readAgent(vmid: number, pve: PveReader): Promise<Readings> {
  const readings = await readGuest(vmid, pve)
  const { guest } = readings
  const nothing = { digest: '', before: {}, wanted: {}, impossible: [] }
  if (guest?.kind !== 'qemu')
    return { ...readings, ...nothing, agent: null, device: false, ostype: '', vendorData: false }
  const config = await pve.guest.config(guest)
  const { values } = config
  // `values` has the old value of a setting that waits for the next start.
  const device = guest.status === 'running' && isAgentEnabled(values['agent'])
  return {
    ...readings,
    ...readingsOfChange(guest.kind, config, {
      ...noChange,
      set: { agent: switchedOn(config.pending['agent'] ?? values['agent']) },
    }),
    agent: await pve.guest.agent(guest),
    device,
    ostype: values['ostype'] ?? 'other',
    vendorData: parseDisks(values).some(({ role }) => role === 'cloudinit') && values['cicustom'] === undefined,
  }
}

/** Keeps the other options (type, freezing). */
function switchedOn(line: string | null | undefined): string {
  return printProperty({ first: '1', options: parseAgent(line).options })
}

function checksFor(readings: Readings, guest: GuestNow): RunCheck[] {
  if (guest.kind !== 'qemu') return [block('kind', say('power.not-for-containers'))]
  const { agent, device } = readings
  const restarts = guest.status === 'running' && !device
  return listChecks(
    notTemplateChecks(readings),
    quorateCheck(readings),
    unlockedChecks(readings),
    agent === 'answers' ? inform('agent', say('agent.answers')) : ok('agent', say('agent.plan')),
    restarts && warn('restart', say('agent.restart')),
  )
}

function stepsFor(readings: Readings, guest: GuestNow): Step[] {
  const { device } = readings
  const unlessItAnswers = (step: Step): Step => ({
    ...step,
    isAlreadyDone: async (pve) => (await answers(pve, guest)) || ((await step.isAlreadyDone?.(pve)) ?? false),
  })
  return [
    changesNothing(readings)
      ? {
          ...configChangeStep(guest, readings),
          title: say('agent.step-enabled'),
          act: null,
          change: [],
          undo: 'nothing-to-undo',
        }
      : { ...configChangeStep(guest, readings), title: say('agent.step-enable') },
    ...(guest.status === 'running' && !device ? [unlessItAnswers(powerStep('shutdown', guest))] : []),
    ...(device ? [] : [powerStep('start', guest, { config: 'present' })]),
    insideStep(readings, guest),
  ]
}

async function answers(pve: PveReader, { vmid }: GuestNow): Promise<boolean> {
  const now = await pve.guest.find(vmid)
  return now !== null && (await pve.guest.agent(now)) === 'answers'
}

const insideStep = ({ ostype, vendorData }: Readings, guest: GuestNow): Step => ({
  id: 'inside',
  title: say('agent.step-inside'),
  act: {
    kind: 'person',
    touches: [touched.guest(guest)],
    noEffects: 'acts only inside the guest',
    says: say(vendorData ? 'agent.inside-or-vendor' : 'agent.inside'),
    commands: agentCommands({ ostype, vendorData, vmid: guest.vmid }),
  },
  isAlreadyDone: (pve) => answers(pve, guest),
  verify: async (pve) => ((await answers(pve, guest)) ? null : say('agent.silent')),
  undo: 'nothing-to-undo',
})
