import { afterEach, beforeEach, expect, it } from 'vitest'
import { powerOff, powerOn } from '../cluster/boot.ts'
import { testBench, type TestBench } from '../testing/bench.ts'

let bench: TestBench
beforeEach(async () => {
  const hosts = ['a', 'b', 'c'].map((node) => ({ node, osds: 2, monitor: true }))
  bench = await testBench({
    description: {
      beginsAt: Date.UTC(2026, 0, 1),
      cluster: { name: 'firm' },
      nodes: ['a', 'b', 'c', 'd'].map((name) => ({ name })),
      ceph: { health: 'HEALTH_OK', hosts, muted: ['BLUESTORE_SLOW_OP_ALERT'] },
    },
    speed: 1,
  })
})
afterEach(() => bench.simulator.stop())

const read = async (path: string): Promise<unknown> => (await bench.ask('GET', path)).data
const mayStop = (service: string, id: string) =>
  read(`/nodes/a/ceph/cmd-safety?service=${service}&id=${id}&action=stop`)

it('a node without Ceph cannot tell the status, and a muted check does not count', async () => {
  expect((await bench.ask('GET', '/cluster/ceph/status', { node: 'd' })).reason).toContain('binary not installed')
  expect((await bench.ask('GET', '/nodes/a/ceph/status', { node: 'd' })).data).toMatchObject({
    health: { status: 'HEALTH_OK', checks: { BLUESTORE_SLOW_OP_ALERT: { muted: true } } },
  })
})

it('no second host may stop until the first has returned and recovered', async () => {
  expect(await mayStop('osd', '2')).toMatchObject({ safe: true })
  powerOff(bench.world, bench.world.node('c'))
  expect(await read('/cluster/ceph/status')).toMatchObject({ osdmap: { num_osds: 6, num_up_osds: 4 } })
  expect(await mayStop('osd', '2')).toMatchObject({ safe: false })
  expect(await mayStop('mon', 'b')).toMatchObject({ safe: false })
  powerOn(bench.world, bench.world.node('c'))
  await bench.advance(40)
  expect(await mayStop('mon', 'b')).toMatchObject({ safe: true })
  expect(await mayStop('osd', '2')).toMatchObject({ safe: false })
  await bench.advance(90)
  expect(await mayStop('osd', '2')).toMatchObject({ safe: true })
})

it('a flag is kept, and is a warning', async () => {
  await bench.ask('PUT', '/cluster/ceph/flags/noout', { as: 'root', form: { value: 1 } })
  expect(await read('/cluster/ceph/flags/noout')).toBe(1)
  expect(await read('/cluster/ceph/status')).toMatchObject({ health: { status: 'HEALTH_WARN' } })
})
