import { PveError, type PveApi } from '@steward/pve-client'
import type { WriteIntent } from '@steward/runbooks'
import { expect, test } from 'vitest'
import { findTaskOfIntent, readTaskResult } from './wait-task.ts'

const upid = 'UPID:alder:0000ABCD:00001234:00000000:qmstop:101:lena@pve:'
const task = (starttime: number, more: object = {}) => ({
  upid,
  type: 'qmstop',
  id: '101',
  user: 'lena@pve',
  node: 'alder',
  starttime,
  ...more,
})
const intent: WriteIntent = {
  at: 1000,
  user: 'lena@pve',
  act: {
    kind: 'pve',
    method: 'POST',
    path: '/nodes/alder/qemu/101/status/stop',
    parameters: {},
    node: 'alder',
    shell: null,
    asRoot: false,
    task: { types: ['qmstop'], id: '101' },
  },
}

function apiWith(tasks: object[], time: number | PveError): PveApi {
  const call = (name: string) => {
    if (name === 'nodeTasks') return Promise.resolve({ data: tasks })
    return time instanceof PveError ? Promise.reject(time) : Promise.resolve({ data: { time } })
  }
  return { call } as unknown as PveApi
}
const forbidden = new PveError({ kind: 'forbidden', reason: 'no', call: 'nodeTime', path: '/' })

test('finds the task of a request without an answer by the clock of its node', async () => {
  expect(await findTaskOfIntent(apiWith([task(1001)], 1003), intent, 1003, [])).toBe(upid)
  // The first node is a minute behind, the second a minute ahead with an older task of the same type.
  expect(await findTaskOfIntent(apiWith([task(941)], 943), intent, 1003, [])).toBe(upid)
  expect(await findTaskOfIntent(apiWith([task(1030)], 1063), intent, 1003, [])).toBeNull()
})

test("without permission to read the node's time, the clocks are assumed to agree", async () => {
  expect(await findTaskOfIntent(apiWith([task(1001)], forbidden), intent, 1003, [])).toBe(upid)
})

test('ignores tasks of another user, guest or type', async () => {
  const unknownHosts = [task(1001, { user: 'mia@pve' }), task(1001, { id: '102' }), task(1001, { type: 'qmstart' })]
  expect(await findTaskOfIntent(apiWith(unknownHosts, 1003), intent, 1003, [])).toBeNull()
  expect(await findTaskOfIntent(apiWith([task(1001, { user: 'lena@pve!laptop' })], 1003), intent, 1003, [])).toBe(upid)
})

test('ignores the task of an earlier step, which is just as recent', async () => {
  expect(await findTaskOfIntent(apiWith([task(1001)], 1003), intent, 1003, [upid])).toBeNull()
})

test('a task that stopped without an exit status, or that its node does not know, has not succeeded', async () => {
  const unknown = new PveError({ kind: 'bad-request', reason: 'no such task', call: 'taskStatus', path: '/' })
  for (const call of [async () => ({ data: { status: 'stopped' } }), () => Promise.reject(unknown)])
    expect(await readTaskResult({ call } as never, upid)).toMatchObject({ outcome: 'lost' })
})
