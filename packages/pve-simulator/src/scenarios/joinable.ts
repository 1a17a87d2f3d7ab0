import { container, day, homeNode, local, localLvm, machine } from './builders/common.ts'
import type { Scenario } from './scenario.ts'

/** Three separate nodes, one with guests and two freshly installed, that can become a cluster. */
export const joinable: Scenario = () => ({
  nodes: [
    homeNode('first', { uptime: 30 * day }),
    homeNode('second', { uptime: day }),
    homeNode('third', { uptime: day }),
  ],
  storages: [local(), localLvm()],
  guests: [machine([100, 'home-assistant', 'first']), container([101, 'pihole', 'first'])],
})
