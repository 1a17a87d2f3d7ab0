import type { RunCheck } from '@steward/contracts'
import * as z from 'zod'
import { pveAct } from '../acts.ts'
import { advise, block, defineRunbook, noImpact, ok } from '../define-runbook.ts'
import { nodeAclPath } from '../permissions.ts'
import type { NodeLiveness, PveReader } from '../pve-reader.ts'
import { nullIfUnreadable } from '../reader/errors.ts'
import { say } from '../say.ts'
import { nodeName } from '../shared/node/node-off.ts'
import { savedReader } from '../shared/node/saved-reader.ts'
import { upgradeWithDefaults } from '../stored-readings.ts'

const Input = z.object({ node: nodeName })
/** `hasAddress`: whether PVE had the node's MAC address; null if that is not known. */
type Readings = { life: NodeLiveness; hasAddress: boolean | null }

/** Only the node itself answers for its options, so they come from its saved settings. */
async function readHasAddress(node: string, pve: PveReader): Promise<boolean | null> {
  const saved = await pve.node.savedSettings(node)
  const config = saved && (await savedReader(saved).get('/nodes/{node}/config', { node }).catch(nullIfUnreadable))
  return config && config.wakeonlan !== undefined
}

/** No block, because the address may have been entered since the settings were saved. */
function addressChecks(node: string, hasAddress: boolean | null): RunCheck[] {
  if (hasAddress === null) return [{ ...advise('address', say('wake.address-unknown', { node })), unchecked: true }]
  return hasAddress ? [] : [advise('address', say('wake.no-saved-address', { node }))]
}

/** Sends the packet that starts a node over the network; another node sends it, which also works without quorum. */
export const nodeWake = defineRunbook<z.infer<typeof Input>, Readings>({
  id: 'node-wake',
  input: Input,
  // The wait for a node that stays off must not hold up the recovery of its guests.
  locksNothing: true,
  read: async ({ node }, pve) => ({ life: await pve.node.liveness(node), hasAddress: await readHasAddress(node, pve) }),
  stored: upgradeWithDefaults<Readings>(2, { hasAddress: null }),
  title: (input) => say('wake.title', input),
  checks: ({ node }, { life, hasAddress }) =>
    life === 'silent'
      ? [ok('off', say('wake.silent', { node })), ...addressChecks(node, hasAddress)]
      : [block('off', say(`off.${life}`, { node }))],
  steps: ({ node }) => [
    {
      id: 'wake',
      title: say('wake.step', { node }),
      // Another node sends the packet.
      act: pveAct('POST /nodes/{node}/wakeonlan', { path: { node }, node: null }),
      verify: async (pve) => ((await pve.node.liveness(node)) === 'online' ? null : say('wake.not-yet', { node })),
      isUnchanged: async (pve) => (await pve.node.liveness(node)) === 'silent',
      explainFailure: ({ words }) => (/no wake on LAN MAC/i.test(words) ? say('wake.no-address', { node }) : null),
      waitSec: 600,
      undo: 'nothing-to-undo',
    },
  ],
  impact: () => noImpact,
  permissions: [{ privilege: 'Sys.PowerMgmt', on: nodeAclPath }],
})

const SeveralInput = z.object({
  nodes: z
    .array(nodeName)
    .min(1)
    .max(32)
    .refine((nodes) => new Set(nodes).size === nodes.length, 'names a node twice'),
})

/** Wakes several nodes at once. One that cannot be woken does not hold up the others. */
export const clusterWake = defineRunbook<z.infer<typeof SeveralInput>, null>({
  id: 'cluster-wake',
  input: SeveralInput,
  subject: () => ({ kind: 'cluster', id: 'wake' }),
  locksNothing: true,
  read: () => Promise.resolve(null),
  title: ({ nodes }) => say('wake.title', { node: nodes.join(', ') }),
  checks: () => [],
  steps: () => [],
  batch: ({ nodes }) => ({
    runs: nodes.map((node) => ({ runbook: 'node-wake', input: { node }, lanes: [`node/${node}`] })),
    atOnce: nodes.length,
  }),
  impact: () => noImpact,
  permissions: [{ privilege: 'Sys.PowerMgmt' }],
})
