import { day, homeNode, localStorageDescription, localLvmStorage, describeVm, nasStorage } from './builders/common.ts'
import type { Scenario } from './scenario.ts'

/** The network is cut: two nodes still reach each other, and the third considers both offline. */
export const networkSplitScenario: Scenario = () => ({
  cluster: { name: 'split', version: 3 },
  nodes: [
    homeNode('left', { uptime: 9 * day }),
    homeNode('middle', { uptime: 9 * day }),
    homeNode('right', { uptime: 9 * day }),
  ],
  cut: [['left', 'middle'], ['right']],
  storages: [localStorageDescription(), localLvmStorage(), nasStorage()],
  guests: [
    describeVm([101, 'web', 'left'], { storage: 'nas' }),
    describeVm([102, 'db', 'middle'], { storage: 'nas' }),
    describeVm([103, 'mail', 'right'], { storage: 'nas' }),
    describeVm([104, 'spare', 'right'], {}, { run: 'stopped', config: { onboot: 0 } }),
  ],
})
