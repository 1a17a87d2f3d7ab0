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
} from './builders/common.ts'
import type { Scenario } from './scenario.ts'

const guests = [
  describeVm([101, 'web', 'red'], { storage: 'nas' }),
  describeContainer([102, 'dns', 'red']),
  describeVm([103, 'db', 'green'], { memory: 4096, storage: 'nas' }),
  describeVm([301, 'mail', 'blue'], { storage: 'nas' }, { run: 'stopped' }),
  describeContainer([302, 'camera', 'blue'], {}, { run: 'stopped' }),
  describeVm([303, 'photos', 'blue'], {}, { run: 'stopped' }),
]
/** Keeps only the backups from before the node died. */
const backups = nightlyBackupsOf(guests, 'nas', 7).volumes.filter(({ age = 0 }) => age > 2 * day)

/** One of three nodes died two days ago for good, and should be removed properly. */
export const threeNodesOneDead: Scenario = () => ({
  cluster: { name: 'trio', version: 3 },
  nodes: [
    homeNode('red', { uptime: 50 * day }),
    homeNode('green', { uptime: 49 * day }),
    homeNode('blue', { offFor: 2 * day }),
  ],
  storages: [
    localStorageDescription(),
    localLvmStorage(),
    nasStorage({ volumes: backups }),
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
