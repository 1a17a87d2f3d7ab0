import {
  describeContainer,
  day,
  homeNode,
  localStorageDescription,
  localLvmStorage,
  describeVm,
} from './builders/common.ts'
import type { Scenario } from './scenario.ts'

/** A single node outside of any cluster: no cluster row, no quorum, no second place for backups. */
export const singleNode: Scenario = () => ({
  nodes: [homeNode('attic', { uptime: 63 * day })],
  storages: [localStorageDescription({ content: 'iso,vztmpl,backup,import,snippets' }), localLvmStorage()],
  guests: [
    describeVm([100, 'home-assistant', 'attic'], { memory: 4096 }, { config: { tags: 'smart-home' } }),
    describeContainer([101, 'pihole', 'attic']),
    describeVm([102, 'files', 'attic'], { memory: 4096, disk: 250 }),
    describeVm([103, 'old-laptop', 'attic'], { memory: 2048 }, { run: 'stopped', config: { onboot: 0 } }),
  ],
  jobs: [{ id: 'backup-a1', schedule: 'sun 03:00', storage: 'local', vmid: '100,101', mode: 'snapshot' }],
  tasks: [{ node: 'attic', type: 'vzdump', age: 2 * day, duration: 300 }],
})
