import {
  describeContainer,
  day,
  homeNode,
  localStorageDescription,
  localLvmStorage,
  describeVm,
  nasStorage,
} from './builders/common.ts'
import type { Scenario } from './scenario.ts'

/** The NAS stopped answering 30 seconds ago. PVE does not show it yet, but every call to the NAS hangs. */
export const deadStorage: Scenario = () => ({
  cluster: { name: 'stale', version: 2 },
  nodes: [
    homeNode('attic', { uptime: 14 * day }),
    homeNode('cellar', { uptime: 14 * day }),
    homeNode('garage', { uptime: 14 * day }),
  ],
  storages: [
    localStorageDescription(),
    localLvmStorage(),
    nasStorage({ hangsOn: ['attic', 'cellar'], hangingFor: 30 }),
  ],
  guests: [
    describeVm([101, 'web', 'attic'], { storage: 'nas' }, { behaviour: 'writes-to-dead-storage' }),
    describeVm([102, 'db', 'attic']),
    describeContainer([103, 'dns', 'cellar']),
    describeVm([104, 'media', 'cellar'], { storage: 'nas' }, { run: 'stopped' }),
    describeVm([105, 'files', 'garage'], { storage: 'nas' }),
  ],
})
