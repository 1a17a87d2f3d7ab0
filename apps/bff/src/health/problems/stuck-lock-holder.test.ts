import { expect, test } from 'vitest'
import { readStuckDiagnosis, type StuckRequest } from './stuck.ts'

test('a task that starts while the node is asked for the lock’s holder is no foreign process', async () => {
  const guest = { id: '100', vmid: 100, kind: 'lxc', node: 'alder', state: 'stopped', lock: null, ha: null }
  const tasks: object[] = []
  const replies = { nodeTasks: tasks, lxcStatus: { status: 'stopped' }, lxcConfig: {} }
  const clusterState = {
    guests: new Map([['100', guest]]),
    nodes: new Map([['alder', { name: 'alder', state: 'online' }]]),
    tasks: new Map(),
    storages: new Map(),
  }
  const request = {
    clusterView: {
      poller: { clusterState: () => clusterState, readings: () => ({ ha: [] }) },
      view: { access: { row: { guests: (row: object) => row } } },
      diagnosis: { lockSince: () => null },
      status: () => ({ quorum: { state: 'single' } }),
    },
    api: { call: async (name: keyof typeof replies) => ({ data: replies[name] }) },
    permissions: { '/': { 'Sys.Audit': 1 } },
    vmid: '100',
    clock: { now: () => 1e12, monotonic: () => 0 },
    async lockHolders() {
      tasks.push({ upid: 'UPID:alder:1', type: 'vzstart', id: '100', user: 'root@pam', starttime: 1e9 })
      return [{ pid: 9435, command: 'task UPID:alder' }]
    },
  } as unknown as StuckRequest
  expect(await readStuckDiagnosis(request)).toMatchObject({ verdict: 'held-by-task' })
})
