import { backupsOf, container, day, homeNode, hour, local, localLvm, machine, nas } from './builders/common.ts'
import type { Scenario } from './scenario.ts'

const guests = [
  machine([101, 'web', 'red'], { storage: 'nas' }),
  container([102, 'dns', 'red']),
  machine([103, 'db', 'green'], { memory: 4096, storage: 'nas' }),
  machine([301, 'mail', 'blue'], { storage: 'nas' }, { run: 'stopped' }),
  container([302, 'camera', 'blue'], {}, { run: 'stopped' }),
  machine([303, 'photos', 'blue'], {}, { run: 'stopped' }),
]
/** Keeps only the backups from before the node died. */
const backups = backupsOf(guests, 'nas', 7).volumes.filter(({ age = 0 }) => age > 2 * day)

/** One of three nodes died two days ago for good, and should be removed properly. */
export const threeNodesOneDead: Scenario = () => ({
  cluster: { name: 'trio', version: 3 },
  nodes: [
    homeNode('red', { uptime: 50 * day }),
    homeNode('green', { uptime: 49 * day }),
    homeNode('blue', { offFor: 2 * day }),
  ],
  storages: [
    local(),
    localLvm(),
    nas({ volumes: backups }),
    {
      id: 'blue-usb',
      type: 'dir',
      path: '/mnt/usb',
      content: 'backup',
      nodes: ['blue'],
      total: 2_000_000_000_000,
      used: 300_000_000_000,
    },
    {
      id: 'images',
      type: 'dir',
      path: '/srv/images',
      content: 'iso',
      nodes: ['red', 'blue'],
      total: 500_000_000_000,
      used: 40_000_000_000,
    },
  ],
  guests,
  ha: { rules: [{ rule: 'web-home', type: 'node-affinity', resources: 'vm:101', nodes: 'blue:2,red' }] },
  replications: [{ id: '302-0', guest: 302, source: 'blue', target: 'green', lastSyncAge: 2 * day }],
  jobs: [{ id: 'backup-all', schedule: '02:00', storage: 'nas', all: true, more: { node: 'blue' } }],
  tasks: [{ node: 'red', type: 'vzdump', age: 20 * hour, duration: 220 }],
})
