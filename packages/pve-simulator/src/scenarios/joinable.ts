import {
  describeContainer,
  day,
  homeNode,
  localStorageDescription,
  localLvmStorage,
  describeVm,
} from './builders/common.ts'
import type { Scenario } from './scenario.ts'

/** Three separate nodes, one with guests and two freshly installed, that can become a cluster. */
export const joinableNodesScenario: Scenario = () => ({
  nodes: [
    homeNode('first', { uptime: 30 * day }),
    homeNode('second', { uptime: day }),
    homeNode('third', { uptime: day }),
  ],
  storages: [localStorageDescription(), localLvmStorage()],
  guests: [describeVm([100, 'home-assistant', 'first']), describeContainer([101, 'pihole', 'first'])],
})
