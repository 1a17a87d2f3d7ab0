import type { RunCheck, TranslatableMessage } from '@steward/contracts'
import * as z from 'zod'
import { pveAct } from '../acts.ts'
import { block, defineRunbook, noImpact, ok, warn } from '../define-runbook.ts'
import type { FormContext } from '../form/field-types.ts'
import { ownAddress, text } from '../form/fields.ts'
import type { AddressNow, PveReader } from '../pve-reader.ts'
import { say } from '../say.ts'
import type { Step } from '../step.ts'
import { isInSameSubnet } from './links.ts'

const own = ({ nodes }: FormContext) => nodes[0]?.name ?? null

const Input = z.object({
  /** pve-cluster: src/PVE/API2/ClusterConfig.pm, clustername. */
  name: text({
    max: 15,
    pattern: /^[A-Za-z0-9]([A-Za-z0-9-]{0,13}[A-Za-z0-9])?$/,
    label: 'cluster.name',
    help: 'cluster.name-why',
    rule: say('cluster.name-rule'),
  }),
  link0: ownAddress({ node: own, label: 'cluster.link0', help: 'cluster.link0-why' }),
  link1: ownAddress({
    node: own,
    label: 'cluster.link1',
    help: 'cluster.link1-why',
    none: 'cluster.link-none',
    refused: (value, { typed }) => (value !== '' && value === typed['link0'] ? say('cluster.link-twice') : null),
  }).optional(),
})
type Input = z.infer<typeof Input>
type Readings = {
  node: string | null
  /** The name of the cluster that the node already belongs to. */
  member: string | null
  addresses: AddressNow[]
}

/** Changes of the members or their votes run one at a time. */
export const membershipLock = { kind: 'cluster', id: 'membership' } as const

/** Makes a cluster of one node, which others can join later. */
export const clusterCreate = defineRunbook<Input, Readings>({
  id: 'cluster-create',
  input: Input,
  form: { title: 'cluster.create-form' },
  subject: () => membershipLock,
  async read(_, pve) {
    const member = await pve.cluster.membership()
    const node = await pve.cluster.ownName()
    return {
      node,
      member: member?.name ?? null,
      addresses: node === null ? [] : (await pve.node.addresses(node)).map((address) => ({ ...address })),
    }
  },
  title: ({ name }) => say('cluster.create-title', { name }),
  checks: (input, readings) =>
    readings.node === null
      ? [block('node', say('cluster.no-node'))]
      : readings.member === null
        ? [ok('member', say('cluster.alone', { node: readings.node })), ...linkChecks(input, readings)]
        : [block('member', say('cluster.member', { node: readings.node, cluster: readings.member }))],
  steps: (input, { node }) => [createStep(input, node ?? '')],
  impact: () => ({ ...noImpact, says: say('cluster.create-costs') }),
  permissions: [],
  next: () => [{ runbook: 'cluster-join', input: {}, title: say('join.first'), ask: true }],
})

function linkChecks({ link0, link1 }: Input, { node, addresses }: Readings): RunCheck[] {
  const chosen = [link0, ...(link1 === undefined ? [] : [link1])]
  const each = chosen.map((address, number) => {
    const params = { address, number, node: node ?? '' }
    const held = addresses.find((candidate) => candidate.address === address)
    // PVE accepts any address here, and the cluster breaks when the next node joins (docs/dev/pve-behaviour.md §6.12).
    if (!held) return block(`link${number}`, say('cluster.link-missing', params))
    return held.changes
      ? warn(`link${number}`, say('cluster.link-changes', { ...params, on: held.on }))
      : ok(`link${number}`, say('cluster.link-fits', { ...params, on: held.on }))
  })
  return [...each, ...redundancy(addresses, link0, link1)]
}

function redundancy(addresses: readonly AddressNow[], link0: string, link1: string | undefined): RunCheck[] {
  if (link1 === undefined) return [warn('redundant', say('cluster.one-link'))]
  if (link0 === link1) return [block('redundant', say('cluster.link-twice'))]
  const first = addresses.find(({ address }) => address === link0)
  return first && isInSameSubnet(first, link1) ? [warn('redundant', say('cluster.same-network'))] : []
}

const createStep = ({ name, link0, link1 }: Input, node: string): Step => ({
  id: 'create',
  title: say('cluster.create-step', { name }),
  act: pveAct('POST /cluster/config', {
    node,
    parameters: { clustername: name, link0, ...(link1 !== undefined && { link1 }) },
    shell: ['pvecm', 'create', name, '--link0', link0, ...(link1 === undefined ? [] : ['--link1', link1])],
    asRoot: true,
    task: { types: ['clustercreate'], id: name },
  }),
  isAlreadyDone: async (pve) => (await isMade(pve, name)) === null,
  guard: async (pve) => {
    const now = await pve.cluster.membership()
    return now === null ? null : say('cluster.member', { node, cluster: now.name })
  },
  verify: (pve) => isMade(pve, name),
  // The cluster file system restarts, and the node counts its own vote a few seconds later.
  waitSec: 90,
  undo: { notPossible: say('cluster.create-undo') },
})

async function isMade(pve: PveReader, name: string): Promise<TranslatableMessage | null> {
  const now = await pve.cluster.membership()
  if (now?.name !== name) return say('cluster.not-made', { name })
  return now.quorate ? null : say('cluster.no-quorum-yet', { name })
}
