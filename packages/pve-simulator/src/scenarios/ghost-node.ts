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

/**
 * `walnut` was removed from the cluster, but its directory was not, so two guests are still listed on a node that does
 * not exist.
 */
export const ghostNode: Scenario = () => ({
  cluster: { name: 'grove', version: 6 },
  nodes: [
    homeNode('oak', { uptime: 22 * day }),
    homeNode('pine', { uptime: 21 * day }),
    homeNode('walnut', { member: false, offFor: 3 * day }),
  ],
  storages: [localStorageDescription(), localLvmStorage({ nodes: ['oak', 'pine', 'walnut'] }), nasStorage()],
  guests: [
    describeVm([101, 'web', 'oak'], { storage: 'nas' }),
    describeContainer([102, 'dns', 'pine']),
    describeVm([301, 'old-mail', 'walnut'], { storage: 'nas' }, { run: 'stopped' }),
    describeContainer([302, 'old-wiki', 'walnut'], {}, { run: 'stopped' }),
  ],
  jobs: [{ id: 'backup-all', schedule: '02:00', storage: 'nas', all: true }],
})
