import { isAgentEnabled } from '@steward/pve-format'
import type { RunCheck } from '@steward/contracts'
import { block, defineRunbook, listChecks, noImpact, inform, warn, type Permission } from '../define-runbook.ts'
import type { Effect } from '../effect.ts'
import { disksToCopy, cloneSourcePermissions } from '../guest/clone/clone.ts'
import { cloneSourceChecks, spaceForCloudInit, spaceForCopies } from '../guest/clone/clone-sources.ts'
import { vmidChecks, vmidLocks, readVmid } from '../guest/clone/vmid.ts'
import { isWindows } from '../guest/config/slots.ts'
import { guestExistsCheck, notTemplateChecks, qemuRespondsChecks, unlockedChecks } from '../shared/guest/checks.ts'
import { displayName, requireGuest, readGuest, guestTitleParams } from '../shared/guest/read-guest.ts'
import { say } from '../say.ts'
import { quorateCheck } from '../shared/quorum.ts'
import { upgradeWithDefaults } from '../stored-readings.ts'
import { output } from '../text.ts'
import { hasNoPackages } from './cleaning.ts'
import { FromGuestSchema, type FromGuestReadings, type FromGuestInput } from './from-guest-readings.ts'
import { packagesOf, fromGuestSteps } from './from-guest-steps.ts'

/** Turns any VM, or a clone of it, into a template: everything that identifies the system is removed first. */
export const templateFromGuest = defineRunbook<FromGuestInput, FromGuestReadings>({
  id: 'template-from-guest',
  input: FromGuestSchema,
  form: { title: 'convert.form' },
  locks: ({ way, newid }) => vmidLocks(way === 'copy' ? newid : undefined),
  async read({ vmid, way, newid }, pve) {
    const readings = await readGuest(vmid, pve)
    const { guest: source } = readings
    const today = new Date(pve.now() * 1000).toISOString().slice(0, 10)
    if (source?.kind !== 'qemu')
      return { ...readings, agent: null, config: {}, snapshots: 0, number: null, cloneNotes: null, today }
    const { values } = await pve.guest.config(source)
    const { digest: _, ...config } = values
    const answers = await pve.guest.agent(source)
    const runs = answers === 'answers' ? await pve.guest.agentRuns(source) : null
    const isOff = source.status === 'stopped' && isAgentEnabled(values['agent'])
    return {
      ...readings,
      agent: runs === null ? (isOff ? 'off' : answers && 'silent') : runs ? 'runs' : 'refuses',
      config,
      snapshots: (await pve.guest.snapshots(source)).length,
      today,
      number: way === 'copy' ? await readVmid(newid, pve) : null,
      cloneNotes: `Steward is making a template from VM ${source.vmid}.`,
    }
  },
  stored: upgradeWithDefaults(3, { number: null, cloneNotes: null }),
  title: ({ vmid, way }, { guest: source }) => say(`convert.title-${way}`, guestTitleParams(vmid, source)),
  checks: (input, readings) => listChecks(guestExistsCheck(readings), readings.guest && checksFor(input, readings)),
  steps: (input, readings, known) => fromGuestSteps({ input, readings, known, byHand: isByHand(input, readings) }),
  effects: effectsOf,
  impact: ({ way }) => (way === 'copy' ? noImpact : { downtime: 'for-good', data: 'identity', says: null }),
  confirm: ({ way, vmid }, { guest: source }) => (way === 'itself' ? displayName(vmid, source) : null),
  permissions: [{ privilege: 'VM.Allocate' }, needsOf],
  next: ({ way, vmid, name }, { guest: source }) => [
    {
      runbook: 'template-test',
      input: { vmid: way === 'itself' ? vmid : output('allocate', 'vmid') },
      title: say('template.test-title', { name: (way === 'itself' ? source?.name : name) ?? String(vmid) }),
      ask: true,
    },
  ],
  alternatives: (input, readings) =>
    isByHand(input, readings)
      ? []
      : [
          {
            runbook: 'template-from-guest',
            input: { ...input, inside: 'hand' },
            title: say('convert.again-by-hand'),
          },
        ],
})

function effectsOf({ way }: FromGuestInput, readings: FromGuestReadings): Effect[] {
  const source = requireGuest(readings)
  const { node } = source
  const config = { values: readings.config }
  if (way === 'itself')
    return [
      { kind: 'starts-guest', node, guest: source, ...(source.status === 'stopped' && { config }) },
      { kind: 'stops-guest', node, guest: source, after: 'more-steps' },
    ]
  return [
    ...spaceForCopies(disksToCopy(readings.config), { node, isFull: true }),
    ...spaceForCloudInit(readings.config, { node }),
    { kind: 'starts-guest', node, guest: null, config },
    { kind: 'stops-guest', node, guest: null },
  ]
}

/** Whether a user has to run the commands inside. */
const isByHand = ({ inside }: FromGuestInput, { agent, config }: FromGuestReadings): boolean =>
  inside === 'hand' || isWindows(config['ostype'] ?? '') || (agent !== 'runs' && agent !== 'off')

function checksFor(input: FromGuestInput, readings: FromGuestReadings): RunCheck[] {
  const source = requireGuest(readings)
  if (source.kind !== 'qemu') return [block('kind', say('power.not-for-containers'))]
  const { name } = source
  return listChecks(
    quorateCheck(readings),
    notTemplateChecks(readings),
    unlockedChecks(readings),
    qemuRespondsChecks(readings),
    input.way === 'copy' ? copyChecks(input, readings) : itselfChecks(readings),
    isByHand(input, readings)
      ? warn('inside', say(`convert.hand-${readings.agent ?? 'none'}`, { name }))
      : readings.agent === 'off'
        ? warn('inside', say(input.way === 'copy' ? 'convert.agent-unseen' : 'convert.agent-unseen-itself', { name }))
        : inform('inside', say('convert.agent-cleans')),
  )
}

function copyChecks(input: FromGuestInput, readings: FromGuestReadings): RunCheck[] {
  const { status, name } = requireGuest(readings)
  const runs = status === 'running'
  return listChecks(
    inform('keeps', say('convert.keeps', { name })),
    cloneSourceChecks(requireGuest(readings), readings.config),
    vmidChecks(input.newid, readings.number, readings.guest?.kind),
    runs && !hasNoPackages(packagesOf(input)) && block('packages', say('convert.no-network', { name })),
  )
}

function itselfChecks(readings: FromGuestReadings): RunCheck[] {
  const { name, ha } = requireGuest(readings)
  return listChecks(
    warn('one-way', say('convert.one-way-or-copy', { name })),
    readings.snapshots > 0 && block('snapshots', say('convert.snapshots', { count: readings.snapshots })),
    ha.managed && block('ha', say('convert.ha', { name })),
  )
}

function needsOf(input: FromGuestInput, readings: FromGuestReadings): Permission[] {
  const { vmid, way, newid } = input
  const at = way === 'itself' ? `/vms/${vmid}` : newid === undefined ? '/vms' : `/vms/${newid}`
  return [
    ...['VM.Allocate', 'VM.PowerMgmt', 'VM.Config.Options'].map((privilege) => ({ path: at, privilege })),
    ...(way === 'copy'
      ? [...cloneSourcePermissions(vmid, readings.config), { path: at, privilege: 'VM.Config.Network' }]
      : []),
    // Before PVE 9, all functions of the agent required VM.Monitor.
    ...(isByHand(input, readings) ? [] : [{ path: at, privilege: 'VM.GuestAgent.Unrestricted', or: 'VM.Monitor' }]),
  ]
}
