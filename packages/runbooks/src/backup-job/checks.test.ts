import { expect, test } from 'vitest'
import { noQuorum } from '../testing/rows.ts'
import { backup } from '../testing/samples.ts'
import type { Situation } from '../testing/situation.ts'
import { testCalls, testWarnings } from '../testing/step-tables.ts'
import { planIn, plannedCalls, testChecks, testGuard, type Row } from '../testing/tables.ts'

const job = (options: object = {}): Situation => ({
  jobs: { nightly: { storage: 'nas', schedule: '02:30', vmid: '101', ...options } },
})

const request = (input: object = {}): Situation => ({ ...job(), input: { id: 'nightly', ...input } })

const jobRows: Row[] = [noQuorum, ['the job does not exist', { jobs: {} }, 'job.not-found']]
const settingRows: Row[] = [
  ['the storage does not exist', { nas: null }, 'backup.no-storage'],
  ['the storage takes no backups', { nas: { content: ['images'] } }, 'backup.no-content'],
  ['PVE refuses the schedule', { 'backup.nextRuns': null }, 'job.schedule-invalid'],
  ['the schedule never fires', { 'backup.nextRuns': [] }, 'job.schedule-never'],
]

testChecks('backup-job-create', { input: { storage: 'nas', time: '02:30' } }, [noQuorum, ...settingRows])

test.each([
  [undefined, true],
  ['storage', false],
])('a new job with the retention %s has its own rules: %s', async (retention, hasRules) => {
  const calls = await plannedCalls('backup-job-create', { input: { storage: 'nas', time: '02:30', retention } })
  expect(JSON.stringify(calls).includes('prune-backups')).toBe(hasRules)
})

testChecks('backup-job-edit', request({ storage: 'nas', schedule: '03:00' }), [
  ...jobRows,
  ...settingRows,
  ['the pool does not exist', { input: { pool: 'work' } }, 'job.no-pool'],
])

testChecks('backup-job-edit', request({ comment: 'new' }), [
  ['a storage that it does not change is gone', { nas: null }, null],
  ['a schedule that it does not change never fires', { 'backup.nextRuns': [] }, null],
])

testCalls('backup-job-edit', request(), [
  [
    'it is limited',
    { input: { bwlimit: 51_200, fleecingStorage: 'fast' } },
    ['PUT /cluster/backup/nightly bwlimit=51200 fleecing=enabled=1,storage=fast'],
  ],
])
testWarnings('backup-job-edit', request({ bwlimit: 51_200, fleecingStorage: 'fast' }), [
  ['the fleecing storage is missing', { input: { fleecingStorage: 'gone' } }, 'job.cannot-fleece'],
  ['it has no fleecing', { input: { fleecingStorage: null } }, 'job.limit-slows-writes'],
])

testGuard('backup-job-edit', 'update', request({ schedule: '03:00' }), [
  ['the same option is edited', job({ schedule: '04:00' }), 'put-back.changed'],
  ['another option is edited', job({ mode: 'stop' }), null],
])

const onlyOnBeech = { storage: 'nas', place: 'nas', content: ['backup'], nodes: ['beech'], chained: false }
testChecks('backup-job-add-guest', request({ vmid: 101 }), [
  ...jobRows,
  ['the guest does not exist', { guest: null }, 'job.no-guest'],
  ['the job selects a pool', job({ pool: 'family' }), 'job.by-pool'],
  ['the job is for another node', job({ node: 'beech' }), 'job.other-node'],
  ['the guest’s node lacks the storage', { 'storage.settings': [onlyOnBeech] }, 'job.not-everywhere'],
])

testChecks('backup-job-run', request(), [
  ...jobRows,
  ['the only guest’s node is offline', { alder: { online: false } }, 'job.no-guests'],
  ['the storage is inactive', { nas: { active: false } }, 'job.no-guests'],
])

testChecks('backup-job-remove', request(), jobRows)

testGuard('backup-job-remove', 'remove', request(), [
  ['a guest is added', job({ vmid: '101,102' }), 'put-back.changed'],
  ['an option is added', job({ mode: 'stop' }), 'put-back.changed'],
])

test.each([
  ['backup-job-create', { input: { storage: 'nas', time: '02:30' } }, true],
  ['backup-job-add-guest', request({ vmid: 101 }), true],
  ['backup-job-run', request(), true],
  ['backup-job-edit', request({ mode: 'snapshot' }), true],
  ['backup-job-edit', request({ mode: 'suspend' }), false],
] as const)('%s warns of a btrfs subvolume only in snapshot mode (%#)', async (id, situation, warns) => {
  const { plan } = await planIn(id, {
    ...situation,
    fast: { kind: 'btrfs' },
    'safety.knownConfigs': () => [{ vmid: 101, kind: 'lxc', values: { rootfs: 'fast:101/subvol-101-disk-0.subvol' } }],
  })
  expect(plan.checks.some(({ says }) => says.key === 'job.btrfs-subvolumes')).toBe(warns)
})

test('without a next run, a plan does not say what that run deletes', async () => {
  const saysRetention = async (change: Situation) =>
    (await planIn('backup-job-edit', { ...request({ schedule: '03:00' }), ...change })).plan.checks.some(({ says }) =>
      says.key.startsWith('job.retention'),
    )
  expect(await saysRetention({})).toBe(true)
  expect(await saysRetention({ 'backup.nextRuns': [] })).toBe(false)
})

test('the backups that a run keeps include those of a former guest, like those that it deletes', async () => {
  const files = [19, 18, 17].map((day) => backup(day, { former: 'same-type' }))
  const { plan } = await planIn('backup-job-edit', { ...request({ 'keep-last': 3 }), files })
  expect(plan.checks.find(({ id }) => id === 'retention')?.says.params).toEqual({ count: 1, kept: 2 })
})
