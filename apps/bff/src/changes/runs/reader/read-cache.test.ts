import { expect, test } from 'vitest'
import { createReadCache, afresh } from './read-cache.ts'

const guest = { node: 'ash', vmid: 101 }

function setUp() {
  const state = { now: 0, sent: 0, fails: false }
  const cache = createReadCache({ monotonic: () => state.now })
  const call = async () => {
    state.sent += 1
    if (state.fails) throw new Error('no answer')
    return state.sent
  }
  return { state, cache, api: cache.wrap({ call } as never) }
}

test('a read is shared until its phase ends, and for a second at most', async () => {
  const { state, cache, api } = setUp()
  const read = () => api.call('qemuPending', guest)
  expect([await read(), await read()]).toEqual([1, 1])
  cache.clear()
  expect(await read()).toBe(2)
  state.now = 1000
  expect(await read()).toBe(3)
})

test('other guests, other nodes’ views and ordered reads are sent', async () => {
  const { state, api } = setUp()
  await api.call('qemuPending', guest)
  await api.call('qemuPending', { ...guest, vmid: 102 })
  await api.call('qemuPending', guest, { via: 'birch' })
  await api.call('qemuPending', guest, afresh)
  expect(state.sent).toBe(4)
})

test('a poll is sent every time', async () => {
  const { api } = setUp()
  const poll = () => api.call('agentExecStatus', { ...guest, pid: 1 })
  expect([await poll(), await poll()]).toEqual([1, 2])
})

test('a failure is not kept', async () => {
  const { state, api } = setUp()
  state.fails = true
  await expect(api.call('qemuStatus', guest)).rejects.toThrow('no answer')
  state.fails = false
  expect(await api.call('qemuStatus', guest)).toBe(2)
})
