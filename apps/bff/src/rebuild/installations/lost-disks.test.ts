import { expect, test } from 'vitest'
import { remainingLostDisks, withoutLostDisks } from './lost-disks.ts'

const volume = 'fast:vm-101-disk-0'
const restore = { type: 'qmrestore', subject: '101', state: 'ok', startedAt: 20 }

test.each([
  ['nothing has happened', {}, 1],
  ['it was removed', { guest: undefined }, 0],
  ['it runs', { guest: { node: 'alder', state: 'running' } }, 0],
  ['its disk was detached', { values: { unused0: volume } }, 0],
  ['it was restored', { tasks: [restore] }, 0],
  ['its restore has failed', { tasks: [{ ...restore, state: 'failed' }] }, 1],
  ['it was restored before the failure', { tasks: [{ ...restore, startedAt: 5 }] }, 1],
])('a guest without its disk, if %s', (_, change, count) => {
  const { guest, tasks, values } = {
    guest: { node: 'alder', state: 'stopped' },
    tasks: [],
    values: { scsi0: volume },
    ...change,
  }
  const poller = {
    clusterState: () => ({ guests: new Map([['101', guest]]), tasks }),
    gathered: () => ({ inputs: { guestConfigs: { read: new Map([['101', { value: { values } }]]) } } }),
  }
  const known = { node: 'alder', since: 10, lostDisks: [{ vmid: 101, volumes: [volume] }] }
  expect(remainingLostDisks(Object(known), Object(poller))).toHaveLength(count)
})

test('a lost volume lies on no disk', () => {
  const lost = [{ vmid: 101, name: 'web', volumes: [volume], isWhollyLost: false }]
  expect(withoutLostDisks({ scsi0: `${volume},size=8G`, scsi1: '/dev/sdb' }, lost)).toEqual({ scsi1: '/dev/sdb' })
})
