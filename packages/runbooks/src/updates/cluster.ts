import type { RunCheck } from '@steward/contracts'
import * as z from 'zod'
import { block, defineRunbook, inform, ok, warn } from '../define-runbook.ts'
import type { PveReader } from '../pve-reader.ts'
import { say } from '../say.ts'
import { quorateCheck } from '../shared/quorum.ts'
import { ownNodeLast } from './node.ts'
import { guestHandlingField } from './readings.ts'

const Input = z.object({
  runningGuests: guestHandlingField(),
  /** The nodes to update; by default all. */
  nodes: z.array(z.string().max(63)).min(1).max(64).optional(),
})
type Input = z.infer<typeof Input>
type Readings = {
  quorate: boolean | null
  offline: readonly string[]
  /** Nodes that need an update, in their order. */
  nodes: readonly string[]
  /** The future version of pve-manager on each online node. */
  versions: Readonly<Record<string, string>>
}

/** Updates one node after another: the next one only starts when the one before works again with all its guests. */
export const clusterUpdate = defineRunbook<Input, Readings>({
  id: 'cluster-update',
  changes: ['packages'],
  input: Input,
  form: { title: 'update.form' },
  subject: () => ({ kind: 'cluster', id: 'packages' }),
  read: readClusterUpdate,
  title: (_, { nodes }) => (nodes ? say('update.title', { count: nodes.length }) : say('update.form')),
  checks: checksOf,
  steps: () => [],
  batch: ({ runningGuests }, { nodes }) => ({
    atOnce: 1,
    runs: nodes.map((node, at) => ({
      id: node,
      runbook: 'node-update',
      input: { node, runningGuests },
      after: nodes.slice(Math.max(0, at - 1), at),
      lanes: ['packages'],
    })),
  }),
  remainder: (input) => ({ runbook: 'cluster-update', input }),
  impact: () => ({ downtime: 'maybe', data: 'none', says: say('update.costs') }),
  permissions: [{ privilege: 'Sys.Modify' }],
  // Nodes that are up to date by then are left out.
  alternatives: (input) => [{ runbook: 'cluster-update', input, title: say('update.rest') }],
})

async function readClusterUpdate({ nodes: wanted }: Input, pve: PveReader): Promise<Readings> {
  const all = await pve.cluster.nodes()
  const online = all.filter((node) => node.isMember && (wanted?.includes(node.name) ?? true))
  const read = await Promise.all(
    online.map(async ({ name, version }) => {
      const updates = await pve.node.updates(name)
      const manager = updates.find((update) => update.name === 'pve-manager')?.to ?? version ?? ''
      return { name, manager, hasWork: updates.length > 0 || (await pve.node.rebootNeeded(name)) === true }
    }),
  )
  return {
    quorate: await pve.cluster.quorate(),
    offline: all.filter((node) => !node.isMember).map(({ name }) => name),
    nodes: ownNodeLast(
      read.filter(({ hasWork }) => hasWork).map(({ name }) => name),
      pve.self.node,
    ),
    versions: Object.fromEntries(read.map(({ name, manager }) => [name, manager])),
  }
}

function checksOf(_: Input, { quorate, offline, nodes, versions }: Readings): RunCheck[] {
  if (nodes.length === 0) return [block('packages', say('update.none-at-all'))]
  const found = new Set(Object.values(versions))
  return [
    quorateCheck({ quorate }),
    offline.length > 0
      ? block('offline', say('update.offline', { names: offline.join(', ') }))
      : inform('order', say('update.order', { names: nodes.join(', ') })),
    found.size > 1
      ? warn(
          'versions',
          say('update.versions-differ', {
            versions: Object.entries(versions)
              .map(([node, version]) => `${node} ${version}`)
              .join(', '),
          }),
        )
      : ok('versions', say('update.versions-same', { version: [...found].join() })),
  ]
}
