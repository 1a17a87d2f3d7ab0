import { expect, onTestFinished, test } from 'vitest'
import { testBench } from '../../testing/bench.ts'

test('stopall ends with OK as soon as its tasks have failed, although the guest still runs', async () => {
  const guests = [{ vmid: 101, name: 'deaf', node: 'pve', behaviour: 'ignores-acpi' as const }]
  const bench = await testBench({ description: { beginsAt: 1.8e12, nodes: [{ name: 'pve' }], guests }, speed: 1 })
  onTestFinished(() => bench.simulator.stop())
  await bench.ask('POST', '/nodes/pve/qemu/101/status/shutdown', { as: 'root', form: { timeout: 900 } })
  await bench.advance(5)
  const { data: upid } = await bench.ask('POST', '/nodes/pve/stopall', { as: 'root' })
  await bench.advance(20)
  const read = async (path: string) => (await bench.ask('GET', `/nodes/pve/${path}`, { as: 'root' })).data
  expect(await read(`tasks/${String(upid)}/status`)).toMatchObject({ status: 'stopped', exitstatus: 'OK' })
  expect(await read('qemu/101/status/current')).toMatchObject({ status: 'running' })
})
