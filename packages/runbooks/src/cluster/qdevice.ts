import type { RunCheck, TranslatableMessage } from '@steward/contracts'
import * as z from 'zod'
import { onNodes } from '../channel/manual-step.ts'
import { block, defineRunbook, listChecks, noImpact, ok } from '../define-runbook.ts'
import { address } from '../form/fields.ts'
import type { PveReader } from '../pve-reader.ts'
import { say } from '../say.ts'
import type { Step } from '../step.ts'
import { touched } from '../touched.ts'
import { membershipLock } from './create.ts'
import { askMember } from './ask-member.ts'

const Input = z.object({
  // `pvecm qdevice setup` takes no host name (pve-cluster: src/PVE/CLI/pvecm.pm).
  address: address({ label: 'qdevice.address', help: 'qdevice.address-why' }),
})
type Input = z.infer<typeof Input>

type Member = { name: string; online: boolean; addresses: string[] }
type Readings = {
  cluster: string | null
  quorate: boolean
  /** config_version of corosync.conf, which increases with each change of the cluster. */
  version: number
  members: Member[]
  /** The host of the cluster's current QDevice. */
  host: string | null
}

async function readQdeviceState(pve: PveReader): Promise<Readings> {
  const now = await pve.cluster.membership()
  return {
    cluster: now?.name ?? null,
    quorate: now?.quorate ?? false,
    version: now?.version ?? 0,
    members: (now?.members ?? []).map(({ name, online, links, address }) => ({
      name,
      online,
      addresses: [...Object.values(links), ...(address === null ? [] : [address])],
    })),
    host: await qdeviceHost(pve, now?.members ?? []),
  }
}

/**
 * The host of the cluster's QDevice. All nodes are queried, because a node whose own service has stopped reports none
 * (docs/dev/pve-behaviour.md §6.6).
 */
export async function qdeviceHost(
  pve: PveReader,
  members: readonly Pick<Member, 'name' | 'online'>[],
): Promise<string | null> {
  for (const { name } of members.filter(({ online }) => online)) {
    const device = await askMember(pve, name, ({ cluster }) => cluster.qdevice())
    if (device) return device.host
  }
  return null
}

/** Adds a QDevice: an external vote with which one half of a split cluster keeps quorum. */
export const qdeviceSetup = defineRunbook<Input, Readings>({
  id: 'qdevice-setup',
  input: Input,
  form: { title: 'qdevice.setup-form' },
  subject: () => membershipLock,
  read: (_, pve) => readQdeviceState(pve),
  title: ({ address }) => say('qdevice.setup-title', { address }),
  checks: (input, readings) =>
    listChecks(
      memberChecks(readings),
      readings.host !== null && block('qdevice', say('qdevice.there', { host: readings.host })),
      readings.members.length % 2 !== 0 && block('even', say('qdevice.odd', { count: readings.members.length })),
      readings.members.some(({ addresses }) => addresses.includes(input.address)) &&
        block('address', say('qdevice.inside', input)),
    ),
  steps: setupSteps,
  impact: () => ({ ...noImpact, says: say('qdevice.setup-costs') }),
  permissions: [{ privilege: 'Sys.Modify', on: '/', beforeReading: true }],
  declaration: (_, { members }) => say('qdevice.declares', { names: namesOf(members) }),
})

/** Removes the QDevice, before the number of nodes changes or when it does more harm than good. */
export const qdeviceRemove = defineRunbook<Record<string, never>, Readings>({
  id: 'qdevice-remove',
  input: z.strictObject({}),
  subject: () => membershipLock,
  read: (_, pve) => readQdeviceState(pve),
  title: () => say('qdevice.remove-title'),
  checks: (_, readings) => [
    ...memberChecks(readings),
    readings.host === null
      ? block('qdevice', say('qdevice.none'))
      : ok('qdevice', say('qdevice.there', { host: readings.host })),
  ],
  steps: (_, readings) => [removeStep(readings)],
  impact: (_, { members }) => ({ ...noImpact, says: members.length % 2 === 0 ? say('qdevice.remove-costs') : null }),
  permissions: [{ privilege: 'Sys.Modify', on: '/', beforeReading: true }],
  next: () => [{ runbook: 'cluster-join', input: {}, title: say('join.first'), ask: true }],
})

const namesOf = (members: readonly Pick<Member, 'name'>[]) => members.map(({ name }) => name).join(', ')

function memberChecks({ cluster, quorate, members }: Readings): RunCheck[] {
  if (cluster === null) return [block('cluster', say('join.no-cluster'))]
  const away = members.filter(({ online }) => !online)
  return [
    quorate
      ? ok('cluster', say('join.cluster', { cluster, count: members.length }))
      : block('cluster', say('qdevice.no-quorum', { cluster })),
    // `pvecm qdevice` writes to each node (pve-cluster: src/PVE/CLI/pvecm.pm).
    away.length === 0
      ? ok('online', say('qdevice.all-online'))
      : block('online', say('qdevice.offline', { names: namesOf(away) })),
  ]
}

async function stillWhole(pve: PveReader): Promise<TranslatableMessage | null> {
  const now = await pve.cluster.membership()
  const away = (now?.members ?? []).filter(({ online }) => !online)
  if (!now?.quorate) return say('qdevice.no-quorum', { cluster: now?.name ?? '' })
  return away.length === 0 ? null : say('qdevice.offline', { names: namesOf(away) })
}

function setupSteps({ address }: Input, { members }: Readings): Step[] {
  const names = members.map(({ name }) => name)
  const [runner = ''] = names
  return [
    {
      id: 'prepare',
      title: say('qdevice.prepare', { address }),
      act: {
        kind: 'person',
        touches: [touched.cluster],
        noEffects: 'adds one small package, and changes no vote',
        says: say('qdevice.prepare-why', { address }),
        commands: [
          onNodes(names, ['apt install corosync-qdevice']),
          // Without the key, the set-up asks for a password that cannot be given over SSH (pve-cluster:
          // src/PVE/CLI/pvecm.pm).
          onNodes([runner], [`ssh-copy-id -i /root/.ssh/id_rsa root@${address}`]),
          // This command comes last, because the run continues as soon as the service is running.
          { on: address, lines: ['apt install corosync-qnetd'] },
        ],
      },
      verify: (pve) => reachedByAll(pve, names, address),
      undo: 'nothing-to-undo',
    },
    {
      id: 'setup',
      title: say('qdevice.setup-step', { address }),
      act: { kind: 'shell', node: runner, command: { name: 'qdevice-setup', address } },
      isAlreadyDone: async (pve) => (await votesOnAll(pve, names)) === null,
      guard: stillWhole,
      verify: (pve) => votesOnAll(pve, names),
      waitSec: 60,
      undo: { notPossible: say('qdevice.setup-undo') },
    },
  ]
}

const qnetdPort = 5403

/** Steward itself tests whether the service is running: a test from a node would take minutes. */
async function reachedByAll(
  pve: PveReader,
  names: readonly string[],
  address: string,
): Promise<TranslatableMessage | null> {
  for (const node of names)
    if ((await pve.node.reaches(node, address, 'ssh')) !== true) return say('qdevice.unreached', { node, address })
  return (await pve.outside.refuses(address, qnetdPort)) ? say('qdevice.no-service', { address }) : null
}

/** Each node has its own connection to the QDevice, and only that node reports it. */
async function votesOnAll(pve: PveReader, names: readonly string[]): Promise<TranslatableMessage | null> {
  for (const node of names) {
    const device = await askMember(pve, node, ({ cluster }) => cluster.qdevice())
    if (device?.state !== 'Connected') return say('qdevice.not-connected', { node, state: device?.state ?? '–' })
  }
  return null
}

function removeStep({ members, version }: Readings): Step {
  const [runner] = members
  // A node whose service has only stopped also reports none, so the configuration must have changed as well.
  const isGone = async (pve: PveReader) => {
    const now = await pve.cluster.membership()
    return now !== null && now.version > version && (await qdeviceHost(pve, now.members)) === null
  }
  return {
    id: 'remove',
    title: say('qdevice.remove-step'),
    act: { kind: 'shell', node: runner?.name ?? '', command: { name: 'qdevice-remove' } },
    isAlreadyDone: isGone,
    guard: stillWhole,
    verify: async (pve) => ((await isGone(pve)) ? null : say('qdevice.still-there')),
    waitSec: 60,
    undo: { notPossible: say('qdevice.remove-undo') },
  }
}
