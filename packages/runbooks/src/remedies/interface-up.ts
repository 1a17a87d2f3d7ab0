import * as z from 'zod'
import { onNodes } from '../channel/manual-step.ts'
import { block, defineRunbook, noImpact, warn } from '../define-runbook.ts'
import {
  findInterface,
  networkPermission,
  nodeOnlineCheck,
  readNetwork,
  type NetworkReadings,
} from '../shared/node/network.ts'
import type { PveReader } from '../pve-reader.ts'
import { nodeName } from '../shared/node/node-off.ts'
import { say } from '../say.ts'
import { touched } from '../touched.ts'

const Input = z.object({
  node: nodeName,
  name: z.string().regex(/^[A-Za-z][\w.-]{0,30}$/, 'this is not the name of an interface'),
})

/** Brings up one interface. The API can only reload all of them, and applies pending changes with that. */
export const networkInterfaceUp = defineRunbook<z.infer<typeof Input>, NetworkReadings>({
  id: 'network-interface-up',
  changes: ['network'],
  input: Input,
  read: ({ node }, pve) => readNetwork(node, pve),
  title: (input) => say('interface-up.title', input),
  checks({ node, name }, readings) {
    if (!readings.online) return [nodeOnlineCheck(node, readings)]
    const found = findInterface(name, readings)
    if (!found) return [block('interface', say('interface-up.missing', { node, name }))]
    return [...found.ports, ...(found.device === null ? [] : [found.device])]
      .filter((port) => findInterface(port, readings)?.missing)
      .map((port) => warn(`port-${port}`, say('interface-up.missing', { node, name: port })))
  },
  steps({ node, name }) {
    const isUp = async (pve: PveReader) => findInterface(name, await pve.node.network(node))?.active === true
    return [
      {
        id: 'up',
        title: say('interface-up.title', { node, name }),
        act: {
          kind: 'person',
          touches: [touched.node(node, 'network')],
          noEffects: 'takes no interface down',
          says: say('interface-up.says'),
          risk: say('interface-up.risk'),
          // PVE reports the old state until this file changes (pve-common: src/PVE/INotify.pm, read_file).
          commands: [onNodes([node], [`ifup ${name}`, 'touch -m /etc/network/interfaces'])],
        },
        isAlreadyDone: isUp,
        verify: async (pve) => ((await isUp(pve)) ? null : say('interface-up.down', { name })),
        undo: { notPossible: say('interface-up.undo', { name }) },
      },
    ]
  },
  impact: () => ({ ...noImpact, says: say('interface-up.risk') }),
  permissions: [networkPermission],
})
