import * as z from 'zod'
import { block, defineRunbook, noImpact, inform } from '../define-runbook.ts'
import { refreshPackagesStep } from '../node/repositories.ts'
import { say } from '../say.ts'

const Input = z.object({})
type Readings = { nodes: readonly string[] }

/** Makes every node refresh its package lists, which PVE otherwise does once a day. */
export const packagesRefresh = defineRunbook<z.infer<typeof Input>, Readings>({
  id: 'packages-refresh',
  changes: ['packages'],
  input: Input,
  subject: () => ({ kind: 'cluster', id: 'packages' }),
  read: async (_, pve) => ({
    // The order of nodes varies with each reading, but the plan must not.
    nodes: (await pve.cluster.nodes()).flatMap(({ name, isMember }) => (isMember ? [name] : [])).toSorted(),
  }),
  title: () => say('sources.refresh'),
  checks: (_, { nodes }) => [
    nodes.length > 0
      ? inform('nodes', say('update.order', { names: nodes.join(', ') }))
      : block('nodes', say('empty.no-node')),
  ],
  steps: (_, { nodes }) =>
    nodes.map((node) => ({
      ...refreshPackagesStep(node),
      id: `refresh-${node}`,
      title: say('update.refresh', { node }),
      // One node without internet must not keep the others from their updates.
      branch: node,
    })),
  impact: () => noImpact,
  permissions: [
    { privilege: 'Sys.Modify' },
    (_, { nodes }) => nodes.map((node) => ({ path: `/nodes/${node}`, privilege: 'Sys.Modify' })),
  ],
})
