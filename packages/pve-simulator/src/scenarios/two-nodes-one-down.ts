import {
  describeContainer,
  day,
  hour,
  homeNode,
  localStorageDescription,
  localLvmStorage,
  describeVm,
  minute,
} from './builders/common.ts'
import type { Scenario } from './scenario.ts'

/**
 * Two nodes without a third vote. One has been off for 20 minutes, so the other keeps running but cannot change
 * anything.
 */
export const twoNodesOneDown: Scenario = () => ({
  cluster: { name: 'pair', version: 2 },
  nodes: [
    homeNode('north', { uptime: 30 * day }),
    homeNode('south', { offFor: 20 * minute, wakeOnLan: 'BC:24:11:00:00:12' }),
  ],
  storages: [localStorageDescription(), localLvmStorage()],
  guests: [
    describeVm([101, 'home-assistant', 'north'], { memory: 4096 }),
    describeContainer([102, 'pihole', 'north']),
    describeVm([103, 'old-pc', 'north'], {}, { run: 'stopped', config: { onboot: 0 } }),
    describeVm([201, 'media', 'south'], { memory: 4096 }, { run: 'stopped' }),
    describeContainer([202, 'backup-target', 'south'], {}, { run: 'stopped' }),
  ],
  jobs: [{ id: 'backup-all', schedule: '03:00', storage: 'local', all: true }],
  tasks: [
    { node: 'south', type: 'qmshutdown', id: '201', age: 21 * minute, user: 'lena@pve' },
    { node: 'north', type: 'vzdump', age: 14 * hour, duration: 200 },
  ],
})
