import {
  nightlyBackupsOf,
  describeContainer,
  day,
  homeNode,
  hour,
  localStorageDescription,
  localLvmStorage,
  describeVm,
  nasStorage,
  pendingUpdates,
} from './builders/common.ts'
import type { Scenario } from './scenario.ts'

const guests = [
  describeVm([101, 'web', 'alder'], { storage: 'nas' }),
  describeContainer([102, 'dns', 'alder']),
  describeVm([103, 'shop', 'alder'], { storage: 'nas' }),
  describeVm([104, 'media', 'alder'], { storage: 'nas' }, { config: { hostpci0: '0000:01:00.0,pcie=1' } }),
  describeVm([105, 'db', 'rowan'], { memory: 4096, storage: 'nas' }),
  describeContainer([106, 'wiki', 'hazel']),
]

/**
 * A healthy cluster in which a node needs maintenance. One of its guests is managed by HA, and one needs its hardware.
 */
export const maintenanceScenario: Scenario = () => ({
  cluster: { name: 'hedge', version: 3 },
  nodes: [
    homeNode('alder', { uptime: 80 * day }),
    homeNode('rowan', { uptime: 79 * day, updates: pendingUpdates.slice(0, 2) }),
    homeNode('hazel', { uptime: 78 * day, updates: pendingUpdates }),
  ],
  storages: [
    localStorageDescription(),
    localLvmStorage(),
    nasStorage({ volumes: nightlyBackupsOf(guests, 'nas', 3).volumes }),
  ],
  guests,
  ha: { resources: [{ sid: 'vm:103' }] },
  jobs: [{ id: 'backup-all', schedule: '02:00', storage: 'nas', all: true }],
  tasks: [{ node: 'alder', type: 'vzdump', age: 9 * hour, duration: 220 }],
})
