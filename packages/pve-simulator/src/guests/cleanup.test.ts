import { afterEach, expect, test } from 'vitest'
import { testBench, type TestBench } from '../testing/bench.ts'

let bench: TestBench
afterEach(() => bench.simulator.stop())

/** Runs a task of a guest to its end, and returns its result. */
async function task(vmid: number, method: 'POST' | 'DELETE', path: string, form = {}) {
  const { node, type } = bench.world.guests.get(vmid) ?? {}
  const { data } = await bench.ask(method, `/nodes/${node}/${type}/${vmid}/${path}`, { as: 'root', form })
  for (let second = 0; second < 60; second += 1) {
    await bench.advance(1)
    const status = await bench.ask('GET', `/nodes/${node}/tasks/${encodeURIComponent(String(data))}/status`)
    const { exitstatus } = status.data as { exitstatus?: string }
    if (exitstatus) return exitstatus
  }
  throw new Error(`${path} did not end`)
}

// As on PVE 9.2: only the end of a QEMU process is followed by `qm cleanup`.
test.each([
  ['a running VM', 101, 'running', "can't lock file '/var/lock/qemu-server/lock-101.conf' - got timeout"],
  ['a stopped VM', 101, 'stopped', 'OK'],
  ['a running container', 102, 'running', 'OK'],
])('the next task after a rollback that starts %s (%i, %s) ends with: %s', async (_, vmid, state, expected) => {
  bench = await testBench({ speed: 1 })
  expect(await task(vmid, 'POST', 'snapshot', { snapname: 'before' })).toBe('OK')
  if (state === 'stopped') {
    expect(await task(vmid, 'POST', 'status/stop')).toBe('OK')
    await bench.advance(5)
  }
  expect(await task(vmid, 'POST', 'snapshot/before/rollback', { start: 1 })).toBe('OK')
  expect(bench.world.guests.get(vmid)?.state).toBe('running')
  expect(await task(vmid, 'DELETE', 'snapshot/before')).toBe(expected)
})
