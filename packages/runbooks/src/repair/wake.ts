import * as z from 'zod'
import { pveAct } from '../acts.ts'
import { block, defineRunbook, ok } from '../define-runbook.ts'
import { nodeAclPath } from '../permissions.ts'
import type { NodeLiveness } from '../pve-reader.ts'
import { say } from '../say.ts'
import { nodeName } from './node-off.ts'

const Input = z.object({ node: nodeName })

/** Sends the packet that starts a node over the network; another node sends it, which also works without quorum. */
export const nodeWake = defineRunbook<z.infer<typeof Input>, { life: NodeLiveness }>({
  id: 'node-wake',
  input: Input,
  subject: ({ node }) => ({ kind: 'node', id: node }),
  read: async ({ node }, pve) => ({ life: await pve.node.life(node) }),
  title: (input) => say('wake.title', input),
  checks: ({ node }, { life }) => [
    life === 'silent' ? ok('off', say('wake.silent', { node })) : block('off', say(`off.${life}`, { node })),
  ],
  steps: ({ node }) => [
    {
      id: 'wake',
      title: say('wake.step', { node }),
      act: pveAct('POST /nodes/{node}/wakeonlan', { node }),
      verify: async (pve) => ((await pve.node.life(node)) === 'online' ? null : say('wake.not-yet', { node })),
      isUnchanged: async (pve) => (await pve.node.life(node)) === 'silent',
      waitSec: 600,
      undo: 'nothing-to-undo',
    },
  ],
  impact: () => ({ downtime: 'none', data: 'none', says: null }),
  permissions: [{ privilege: 'Sys.PowerMgmt', on: nodeAclPath }],
})
