import { agentIsOn } from '@steward/pve-format'
import type { RunCheck } from '@steward/contracts'
import { block, defineRunbook, ok, warn, type Need } from '../define-runbook.ts'
import type { Effect } from '../effects/effect.ts'
import { disksIn, sourceNeeds } from '../guest/clone/clone.ts'
import { sourceChecks, spaceForCloudInit, spaceForCopies } from '../guest/clone/clone-sources.ts'
import { vmidChecks, vmidHolds, readVmid } from '../guest/clone/vmid.ts'
import { isWindows } from '../guest/config/slots.ts'
import { exists, notATemplate, quorum, responsive, unlocked } from '../guest/shared/checks.ts'
import { displayName, present, readGuest, titleParams } from '../guest/shared/read-guest.ts'
import { say } from '../say.ts'
import { output } from '../text.ts'
import { isNone } from './cleaning.ts'
import { Form, type Facts, type Input } from './from-guest-facts.ts'
import { packagesOf, stepsOf } from './from-guest-steps.ts'

/** Turns any VM, or a clone of it, into a template: everything that identifies the system is removed first. */
export const templateFromGuest = defineRunbook<Input, Facts>({
  id: 'template-from-guest',
  rights: [{ privilege: 'VM.Allocate' }],
  input: Form,
  form: { title: 'convert.form' },
  subject: ({ vmid }) => ({ kind: 'guest', id: String(vmid) }),
  holds: ({ way, newid }) => vmidHolds(way === 'copy' ? newid : undefined),
  async read({ vmid, way, newid }, pve) {
    const facts = await readGuest(vmid, pve)
    const { guest: source } = facts
    const today = new Date(pve.now() * 1000).toISOString().slice(0, 10)
    if (source?.kind !== 'qemu') return { ...facts, agent: null, config: {}, snapshots: 0, today }
    const { values } = await pve.guest.config(source)
    const { digest: _, ...config } = values
    const answers = await pve.guest.agent(source)
    const runs = answers === 'answers' ? await pve.guest.agentRuns(source) : null
    const isOff = source.status === 'stopped' && agentIsOn(values['agent'])
    return {
      ...facts,
      agent: runs === null ? (isOff ? 'off' : answers && 'silent') : runs ? 'runs' : 'refuses',
      config,
      snapshots: (await pve.guest.snapshots(source)).length,
      today,
      number: way === 'copy' ? await readVmid(newid, source.node, pve) : null,
    }
  },
  title: ({ vmid, way }, { guest: source }) => say(`convert.title-${way}`, titleParams(vmid, source)),
  checks: (input, facts) => [exists(facts), ...(facts.guest ? checksFor(input, facts) : [])],
  steps: (input, facts, known) => stepsOf({ input, facts, known, byHand: isByHand(input, facts) }),
  effects: effectsOf,
  impact: ({ way }) =>
    way === 'copy'
      ? { downtime: 'none', data: 'none', says: null }
      : { downtime: 'for-good', data: 'identity', says: null },
  confirm: ({ way, vmid }, { guest: source }) => (way === 'itself' ? displayName(vmid, source) : null),
  needs: (input, facts) => needsOf(input, facts),
  next: ({ way, vmid, name }, { guest: source }) => [
    {
      runbook: 'template-test',
      input: { vmid: way === 'itself' ? vmid : output('allocate', 'vmid') },
      title: say('template.test-title', { name: (way === 'itself' ? source?.name : name) ?? String(vmid) }),
      ask: true,
    },
  ],
  otherwise: (input, facts) =>
    isByHand(input, facts)
      ? []
      : [
          {
            runbook: 'template-from-guest',
            input: { ...input, inside: 'hand' },
            title: say('convert.again-by-hand'),
          },
        ],
})

function effectsOf({ way }: Input, facts: Facts): Effect[] {
  const source = present(facts)
  const { node } = source
  const config = { values: facts.config }
  if (way === 'itself')
    return [
      { kind: 'starts-guest', node, guest: source, ...(source.status === 'stopped' && { config }) },
      { kind: 'stops-guest', node, guest: source, after: 'more-steps' },
    ]
  return [
    ...spaceForCopies(disksIn(facts.config), { node, isFull: true }),
    ...spaceForCloudInit(facts.config, { node }),
    { kind: 'starts-guest', node, guest: null, config },
    { kind: 'stops-guest', node, guest: null },
  ]
}

/** Whether a person has to run the commands inside. */
const isByHand = ({ inside }: Input, { agent, config }: Facts): boolean =>
  inside === 'hand' || isWindows(config['ostype'] ?? '') || (agent !== 'runs' && agent !== 'off')

function checksFor(input: Input, facts: Facts): RunCheck[] {
  const source = present(facts)
  if (source.kind !== 'qemu') return [block('kind', say('power.not-for-containers'))]
  const { name } = source
  return [
    quorum(facts),
    ...notATemplate(facts),
    ...unlocked(facts),
    ...responsive(facts),
    ...(input.way === 'copy' ? copyChecks(input, facts) : itselfChecks(facts)),
    isByHand(input, facts)
      ? warn('inside', say(`convert.hand-${facts.agent ?? 'none'}`, { name }))
      : facts.agent === 'off'
        ? warn('inside', say(input.way === 'copy' ? 'convert.agent-unseen' : 'convert.agent-unseen-itself', { name }))
        : ok('inside', say('convert.agent-cleans')),
  ]
}

function copyChecks(input: Input, facts: Facts): RunCheck[] {
  const { status, name } = present(facts)
  const runs = status === 'running'
  return [
    ok('keeps', say('convert.keeps', { name })),
    ...sourceChecks(present(facts), facts.config),
    ...vmidChecks(input.newid, facts.number),
    ...(runs && !isNone(packagesOf(input)) ? [block('packages', say('convert.no-network', { name }))] : []),
  ]
}

function itselfChecks(facts: Facts): RunCheck[] {
  const { name, ha } = present(facts)
  return [
    warn('one-way', say('convert.one-way-or-copy', { name })),
    ...(facts.snapshots > 0 ? [block('snapshots', say('convert.snapshots', { count: facts.snapshots }))] : []),
    ...(ha.managed ? [block('ha', say('convert.ha', { name }))] : []),
  ]
}

function needsOf(input: Input, facts: Facts): Need[] {
  const { vmid, way, newid } = input
  const at = way === 'itself' ? `/vms/${vmid}` : newid === undefined ? '/vms' : `/vms/${newid}`
  return [
    ...['VM.Allocate', 'VM.PowerMgmt', 'VM.Config.Options'].map((privilege) => ({ path: at, privilege })),
    ...(way === 'copy' ? [...sourceNeeds(vmid, facts.config), { path: at, privilege: 'VM.Config.Network' }] : []),
    // Before PVE 9, all functions of the agent required VM.Monitor.
    ...(isByHand(input, facts) ? [] : [{ path: at, privilege: 'VM.GuestAgent.Unrestricted', or: 'VM.Monitor' }]),
  ]
}
