import { backupsOf, container, day, homeNode, hour, local, localLvm, machine, nas, updates } from './builders/common.ts'
import type { Scenario } from './scenario.ts'

const guests = [
  machine([101, 'web', 'alder'], { storage: 'nas' }),
  container([102, 'dns', 'alder']),
  machine([103, 'shop', 'alder'], { storage: 'nas' }),
  machine([104, 'media', 'alder'], { storage: 'nas' }, { config: { hostpci0: '0000:01:00.0,pcie=1' } }),
  machine([105, 'db', 'rowan'], { memory: 4096, storage: 'nas' }),
  container([106, 'wiki', 'hazel']),
]

/**
 * A healthy cluster in which a node needs maintenance. One of its guests is managed by HA, and one needs its hardware.
 */
export const maintenance: Scenario = () => ({
  cluster: { name: 'hedge', version: 3 },
  nodes: [
    homeNode('alder', { uptime: 80 * day }),
    homeNode('rowan', { uptime: 79 * day, updates: updates.slice(0, 2) }),
    homeNode('hazel', { uptime: 78 * day, updates }),
  ],
  storages: [local(), localLvm(), nas({ volumes: backupsOf(guests, 'nas', 3).volumes })],
  guests,
  ha: { resources: [{ sid: 'vm:103' }] },
  jobs: [{ id: 'backup-all', schedule: '02:00', storage: 'nas', all: true }],
  tasks: [{ node: 'alder', type: 'vzdump', age: 9 * hour, duration: 220 }],
})
