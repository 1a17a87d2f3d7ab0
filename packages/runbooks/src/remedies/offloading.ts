import * as z from 'zod'
import { onNodes } from '../channel/manual-step.ts'
import { provenByReceipt } from '../channel/receipt.ts'
import { block, defineRunbook } from '../define-runbook.ts'
import {
  findInterface,
  networkPermission,
  nodeOnlineCheck,
  readNetwork,
  type NetworkReadings,
} from '../shared/node/network.ts'
import { nodeAclPath } from '../permissions.ts'
import { nodeName } from '../shared/node/node-off.ts'
import { say } from '../say.ts'
import { printCommand, receiptCommand } from '../shell-words.ts'
import type { Step } from '../step.ts'
import { touched } from '../touched.ts'

/** The name comes from the journal, and becomes part of a script and of its file name. */
const Input = z.object({
  node: nodeName,
  card: z.string().regex(/^[A-Za-z][\w-]{0,14}$/, 'this is not the name of a network card'),
})
type Input = z.infer<typeof Input>

/** Turns off segmentation offloading. Root executes what makes this permanent, so only the user writes it. */
export const networkOffloadingOff = defineRunbook<Input, NetworkReadings>({
  id: 'network-offloading-off',
  changes: ['journal'],
  input: Input,
  read: ({ node }, pve) => readNetwork(node, pve),
  title: (input) => say('offloading.title', input),
  checks(input, readings) {
    const found = findInterface(input.card, readings)
    if (readings.online && (found?.type !== 'eth' || found.missing))
      return [block('card', say('offloading.no-card', input))]
    return [nodeOnlineCheck(input.node, readings)]
  },
  steps: (input) => [turnOffStep(input)],
  impact: () => ({ downtime: 'maybe', data: 'none', says: say('offloading.risk') }),
  permissions: [networkPermission, { privilege: 'Sys.Syslog', on: nodeAclPath }],
})

function turnOffStep({ node, card }: Input): Step {
  // A file of its own cannot damage /etc/network/interfaces, and pending network changes do not overwrite it.
  const file = `/etc/network/if-up.d/offloading-off-${card}`
  const command = `ethtool -K ${card} tso off gso off`
  const script = `#!/bin/sh\n[ "$IFACE" = ${card} ] && /usr/sbin/${command}\nexit 0\n`
  // The rules end the problem when they find this receipt.
  const receipt = `offloading-${card}`
  return {
    id: 'turn-off',
    title: say('offloading.step'),
    act: {
      kind: 'person',
      touches: [touched.node(node, 'network')],
      noEffects: 'the link is back long before HA would reset a node',
      says: say('offloading.says', { card }),
      risk: say('offloading.risk'),
      commands: [
        onNodes([node], [command, `${printCommand(script)} > ${file}`, `chmod +x ${file}`, receiptCommand(receipt)]),
      ],
    },
    ...provenByReceipt(node, receipt),
    undo: { notPossible: say('offloading.undo', { file }) },
  }
}
