import { expect, test } from 'vitest'
import { disk, task } from '../../testing/samples.ts'
import { combine, type Situation } from '../../testing/situation.ts'
import { planIn, plannedCalls, testGuard } from '../../testing/tables.ts'
import { unprovenRestore } from '../../testing/unproven-restore.ts'
import {
  formerly,
  installed,
  mounted,
  singleNode,
  summaryIn,
  survivor,
  withAllStorages,
  withVolumes,
} from '../testing/situations.ts'

const situation = combine(
  singleNode,
  withAllStorages,
  installed(mounted, { 101: {} }),
  withVolumes(disk),
  unprovenRestore(singleNode.config),
)
const underFormerName = combine(
  formerly({ config: { scsi0: survivor } }),
  installed(mounted, { 101: { scsi0: survivor } }),
  withVolumes(survivor),
  { input: { lost: ['data'] } },
)

test.each<[string, Situation, string]>([
  ['was not verified', {}, 'backup'],
  ['has given its volume the name of the lost one', underFormerName, 'backup'],
  ['was verified', { 'cluster.leftovers': [] }, 'present'],
  ['was not verified, and whose backup is gone', { files: [] }, 'waiting'],
])('a second rebuild, for a guest whose restore %s', async (_, change, way) => {
  expect((await summaryIn(situation, change)).guests).toMatchObject([{ vmid: 101, way }])
  const calls = await plannedCalls('node-rebuild', combine(situation, change))
  expect(calls.some((call) => call.includes('force=1'))).toBe(way === 'backup')
  const { impact } = (await planIn('node-rebuild', combine(situation, change))).plan
  expect(impact.says?.key === 'rebuild.impact-again').toBe(way === 'backup')
})

testGuard('node-rebuild', 'backups-restore-101', situation, [
  ['the guest is started', { 'guest.lastTask': task('qmstart') }, 'rebuild.guest-changed'],
  ['its storage is full', { 'space.usage': { free: 0, used: 9, total: 9 } }, 'restore.full'],
  ['it is removed', { guest: null }, null],
])
