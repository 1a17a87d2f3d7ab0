import * as z from 'zod'
import { pveAct } from '../acts.ts'
import { defineRunbook, noImpact } from '../define-runbook.ts'
import type { NetworkNow } from '../pve-reader.ts'
import { nodeName } from '../shared/node/node-off.ts'
import { say } from '../say.ts'
import type { Step } from '../step.ts'
import { networkPermission, nodeOnlineCheck, readNetwork, type NetworkReadings } from '../shared/node/network.ts'

const Input = z.object({ node: nodeName })

/**
 * Makes PVE list a network card that was plugged in while the node ran. Its daemons keep their list of cards until
 * /etc/network/interfaces changes (pve-common: src/PVE/INotify.pm, read_file): pveproxy shows it, and pvedaemon checks
 * the ports of a bridge against it.
 */
export const networkRescan = defineRunbook<z.infer<typeof Input>, NetworkReadings>({
  id: 'network-rescan',
  changes: ['network'],
  input: Input,
  read: ({ node }, pve) => readNetwork(node, pve),
  title: (input) => say('network.rescan-title', input),
  checks: ({ node }, readings) => [nodeOnlineCheck(node, readings)],
  steps: ({ node }, before) => [reloadStep(node, 'pvedaemon'), reloadStep(node, 'pveproxy'), compareStep(node, before)],
  impact: () => ({ ...noImpact, says: say('network.rescan-costs') }),
  permissions: [networkPermission],
})

const reloadStep = (node: string, service: string): Step => ({
  id: service,
  title: say('network.rescan-reload', { service }),
  act: pveAct('POST /nodes/{node}/services/{service}/reload', {
    path: { node, service },
    shell: ['systemctl', 'reload', service],
    task: { types: ['srvreload'], id: service },
  }),
  provenByTask: true,
  verify: async (pve) =>
    (await pve.node.service(node, service)) === 'running' ? null : say('service.failed', { node, service }),
  undo: 'nothing-to-undo',
})

const cardsIn = ({ interfaces }: NetworkNow): string[] =>
  interfaces.filter(({ type, missing }) => type === 'eth' && !missing).map(({ name }) => name)

/** The old workers go on answering for five seconds after a reload (pve-common: src/PVE/Daemon.pm). */
const oldWorkersSec = 10

function compareStep(node: string, before: NetworkNow): Step {
  let since: number | null = null
  return {
    id: 'compare',
    title: say('network.rescan-compare'),
    act: null,
    async verify(pve) {
      since ??= pve.now()
      return pve.now() - since >= oldWorkersSec ? null : say('network.rescan-waiting')
    },
    async remark(pve) {
      const names = cardsIn(await pve.node.network(node))
        .filter((name) => !cardsIn(before).includes(name))
        .join(', ')
      return names === '' ? say('network.rescan-none', { node }) : say('network.rescan-found', { names })
    },
    undo: 'nothing-to-undo',
  }
}
