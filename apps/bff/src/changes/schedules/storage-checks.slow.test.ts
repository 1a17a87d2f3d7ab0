import { afterAll, beforeAll, expect, test } from 'vitest'
import { passTime } from '../../testing/steward.ts'
import { openWorldOf, params, type RunWorld } from '../runs/testing/world.ts'
import { hourly } from './testing.ts'

const guest = (vmid: number, storage: string, more = {}) => ({
  vmid,
  name: `vm${vmid}`,
  node: 'pve',
  config: { memory: '192', scsi0: `${storage}:vm-${vmid}-disk-0,size=8G`, ...more },
})

let world: RunWorld
beforeAll(async () => {
  const size = { content: 'images', total: 100 * 2 ** 30 }
  world = await openWorldOf({
    nodes: [{ name: 'pve' }],
    storages: [
      { id: 'full', type: 'lvmthin', ...size, used: 90 * 2 ** 30 },
      { id: 'tank', type: 'zfspool', ...size, used: 0 },
    ],
    guests: [guest(101, 'full', { lock: 'backup' }), guest(102, 'full'), guest(103, 'tank')],
  })
  await passTime(world, 30)
})
afterAll(() => world.end())

test.each([
  ['snapshot', [101, 102], ['savepoint.full']],
  ['guest-updates', [102], ['savepoint.full']],
  ['snapshot', [101], ['safety.space-unchecked']],
  ['snapshot', [103], ['schedule.zfs']],
])('a %s schedule for %j warns with %j', async (kind, vmids, keys) => {
  const action = { kind, guests: { vmids }, ...(kind === 'snapshot' && { 'keep-last': 1, keepDays: null }) }
  const { checks } = await world.root.call('planSchedule', { params, body: hourly(world, action as never) })
  expect(checks.filter(({ id }) => /^(?:room-|zfs)/.test(id))).toMatchObject(
    keys.map((key) => ({ level: 'warning', says: { key } })),
  )
})
