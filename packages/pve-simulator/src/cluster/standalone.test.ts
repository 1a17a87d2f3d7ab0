import { expect, onTestFinished, test } from 'vitest'
import { applyEvent } from '../control/events.ts'
import { testBench } from '../testing/bench.ts'

test('a reinstalled member is empty and alone, and only joins with force, under its ID', async () => {
  const bench = await testBench({ scenario: 'healthy' })
  const { simulator, world } = bench
  onTestFinished(() => simulator.stop())
  const node = 'ash'
  await applyEvent(simulator, { type: 'node-reinstall', node })
  await bench.advance(2)
  await simulator.settled()
  const read = async (path: string) => (await bench.ask('GET', path, { as: 'root' })).data
  expect(await read('/cluster/status')).toMatchObject([{ name: node, nodeid: 0 }])
  expect(await read('/cluster/resources?type=vm')).toEqual([])
  expect(await read('/storage')).toMatchObject([{ storage: 'local' }, { storage: 'local-lvm' }])
  expect((await bench.ask('GET', '/version')).status).toBe(401)

  async function join(more: Record<string, number>) {
    const form = {
      hostname: 'beech',
      fingerprint: world.fingerprints.get('beech') ?? '',
      password: 'steward-demo',
      ...more,
    }
    const { data } = await bench.ask('POST', '/cluster/config/join', { as: 'root', form })
    await bench.advance(2)
    await simulator.settled()
    return world.tasks.byUpid.get(String(data))?.status
  }
  expect(await join({})).toBe('Cluster join aborted!')
  expect(await join({ force: 1, nodeid: 7 })).toBe('Cluster join aborted!')
  expect(await join({ force: 1 })).toBe('OK')
  expect((await bench.ask('GET', '/cluster/status', { node: 'beech' })).data).toContainEqual(
    expect.objectContaining({ name: node, nodeid: 1, online: 1 }),
  )
})
