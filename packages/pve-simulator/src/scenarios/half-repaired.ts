import { day, homeNode, hour, localStorageDescription, localLvmStorage, describeVm } from './builders/common.ts'
import type { Scenario } from './scenario.ts'

/**
 * An unfinished repair: one of two nodes is in pieces, and the vote, HA and the replication are still disabled. A lock
 * shows what the dead node was doing.
 */
export const halfRepairedScenario: Scenario = () => ({
  cluster: { name: 'halfway', version: 4, expected: 1 },
  nodes: [homeNode('bench', { uptime: 30 * day }), homeNode('shelf', { offFor: 3 * day })],
  storages: [
    localStorageDescription(),
    localLvmStorage(),
    { id: 'tank', type: 'zfspool', content: 'images,rootdir', total: 1_992_864_825_344, used: 400_000_000_000 },
  ],
  guests: [
    describeVm([101, 'home-assistant', 'bench'], { storage: 'tank' }),
    describeVm([102, 'files', 'bench'], { storage: 'tank' }),
    describeVm([201, 'mail', 'shelf'], {}, { run: 'stopped', lock: 'backup' }),
  ],
  ha: { disarmed: true, resources: [{ sid: 'vm:101' }] },
  replications: [
    {
      id: '101-0',
      guest: 101,
      source: 'bench',
      target: 'shelf',
      disable: true,
      lastSyncAge: 3 * day,
      lastTryAge: 3 * day,
    },
  ],
  jobs: [{ id: 'backup-all', schedule: '03:00', storage: 'local', all: true }],
  tasks: [{ node: 'bench', type: 'vzdump', age: 15 * hour, duration: 200 }],
})
