import { expect, onTestFinished, test } from 'vitest'
import { openWorldOf } from '../../testing/world.ts'
import { checkOf } from './testing.ts'

test('a plan finds the QDevice of a cluster that Steward reaches at one address', async () => {
  const world = await openWorldOf({
    proxy: 'pve.example.org',
    cluster: { name: 'lab', qdevice: { host: '10.0.0.9' } },
    nodes: [{ name: 'pve1' }, { name: 'pve2' }],
    guests: [{ vmid: 101, name: 'web', node: 'pve1' }],
  })
  onTestFinished(() => world.end())
  expect(checkOf(await world.plan('qdevice-remove', {}), 'qdevice.there')?.level).toBe('ok')
})
