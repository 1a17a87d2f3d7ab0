import type { RunbookId } from '@steward/contracts'
import { expect, test } from 'vitest'
import { noImpact } from '../define-runbook.ts'
import { backup, stopped } from '../testing/samples.ts'
import { combine, type Situation } from '../testing/situation.ts'
import { planIn, plannedCalls, testChecks } from '../testing/tables.ts'
import type { Json } from '../text.ts'
import { outputLookupFor } from './record.ts'
import { planDifference } from './plan-difference.ts'
import { planFromReadings } from './plan.ts'

const three: Situation = { files: [backup(19), backup(18), backup(17)] }
const keepOne: Situation = { ...three, 'GET /nodes/{node}/vzdump/defaults': { 'prune-backups': 'keep-last=1' } }
const backUp = combine(keepOne, { input: { vmid: 101, storage: 'nas' } })
const job = (options: object, input: object = {}): Situation => ({
  ...three,
  input: { id: 'nightly', ...input },
  jobs: { nightly: { storage: 'nas', schedule: '02:30', vmid: '101', 'prune-backups': 'keep-last=1', ...options } },
})
const create: Situation = { ...three, input: { storage: 'nas', time: '02:30', 'keep-daily': 1, 'keep-weekly': 0 } }
const retire = combine(job({ storage: 'fast' }), {
  input: { id: undefined, storage: 'fast', target: 'nas', backupStorage: 'nas' },
})

test.each<[RunbookId, Situation, string, string]>([
  ['guest-backup', combine(backUp, { input: { prune: true } }), 'web', 'backup.deletes'],
  ['backup-job-create', create, 'nas', 'job.replaces'],
  ['backup-job-edit', job({ 'prune-backups': 'keep-all=1' }, { 'keep-last': 1 }), 'nightly', 'job.replaces'],
  ['backup-job-edit', job({ storage: 'local' }, { storage: 'nas' }), 'nightly', 'job.replaces'],
  ['backup-job-add-guest', job({ vmid: '102' }, { vmid: 101 }), 'nightly', 'job.replaces'],
  ['backup-job-pause', job({ enabled: '0' }, { paused: false }), 'nightly', 'job.replaces'],
  ['backup-job-run', job({}), 'nightly', 'job.replaces'],
  ['storage-retire', retire, 'fast', 'job.replaces'],
])('%s names the backups that it causes to be deleted, and needs a name', async (id, situation, confirm, key) => {
  const { book, input, plan } = await planIn(id, situation)
  expect(plan).toMatchObject({ blocked: false, confirm, impact: { data: 'old-backups' } })
  expect(plan.checks.find(({ says }) => says.key === key)?.says.params?.['days']).toContain('2026-12-17')
  const steps = book.steps(input, plan.readings, outputLookupFor({ steps: [] }))
  expect(steps.flatMap(({ deletes = [] }) => deletes)).toContain(backup(17).volid)
})

test.each<[RunbookId, string, Situation]>([
  ['guest-backup', 'pruning is not asked for', backUp],
  ['guest-backup', 'they are a former guest’s', combine(backUp, { files: [backup(19, { former: 'same-type' })] })],
  ['backup-job-create', 'it keeps enough', combine(create, { input: { 'keep-daily': 7 } })],
  ['backup-job-edit', 'the job would delete the same anyway', job({}, { comment: 'Nightly' })],
  ['backup-job-pause', 'the job is paused', job({})],
  ['backup-job-run', 'the job keeps all', job({ 'prune-backups': 'keep-all=1' })],
])('%s needs no name if %s', async (id, _, situation) => {
  expect((await planIn(id, situation)).plan).toMatchObject({ blocked: false, confirm: null, impact: { data: 'none' } })
})

test('a job needs a name if its storage cannot be listed', async () => {
  const { plan } = await planIn('backup-job-create', combine(create, { nas: { active: false } }))
  expect(plan).toMatchObject({ confirm: 'nas', impact: { data: 'old-backups' } })
})

test('a backup beyond the limit of its storage keeps all others', async () => {
  expect(await plannedCalls('guest-backup', backUp)).toEqual([
    'POST /nodes/alder/vzdump vmid=101 storage=nas mode=snapshot compress=zstd remove=0 prune-backups=keep-all=1',
  ])
})

testChecks(
  'guest-backup',
  combine(backUp, { input: { prune: true }, may: (_, privilege) => privilege !== 'Datastore.Allocate' }),
  [
    [
      'the user may not exceed the limit, and has not asked for pruning',
      { input: { prune: false } },
      'backup.at-limit',
    ],
  ],
)

test('a step that deletes something is in the impact and needs a name, whatever its runbook declares', async () => {
  const { book, input, plan } = await planIn('guest-backup', combine(backUp, { input: { prune: true } }))
  const careless = { ...book, impact: () => noImpact, confirm: () => null }
  expect(planFromReadings(careless, input, plan.readings)).toMatchObject({ confirm: 'web', impact: { data: 'lost' } })
})

const move: Situation = {
  fast: { kind: 'zfspool' },
  guest: stopped,
  'node.runCommand': null,
  input: { vmid: 101, disk: 'scsi0', storage: 'nas' },
}

test('a disk that leaves ZFS keeps its source, but a stored run does what was confirmed', async () => {
  const { book, input, plan } = await planIn('guest-disk-move', move)
  expect(plan).toMatchObject({ confirm: null, impact: { data: 'none' } })
  expect(plan.steps[0]?.act).not.toHaveProperty('parameters.delete')
  const stored = withoutKeys(plan.readings, ['isOnZfs'])
  expect(book.steps(input, stored, outputLookupFor({ steps: [] }))[0]?.act).toHaveProperty('parameters.delete')
})

test.each<[RunbookId, Situation, string]>([
  ['guest-disk-move', combine(move, { input: { keepSource: false } }), 'web'],
  ['storage-retire', { ...move, input: { storage: 'fast', target: 'nas' } }, 'fast'],
])('%s counts ZFS snapshots that cannot be listed as lost', async (id, situation, confirm) => {
  expect((await planIn(id, situation)).plan).toMatchObject({ confirm, impact: { data: 'lost' } })
})

const withoutKeys = (readings: Json, keys: readonly string[]): Json =>
  JSON.parse(JSON.stringify(readings, (key, value) => (keys.includes(key) ? undefined : value)))

test.each<[RunbookId, Situation, string | undefined]>([
  ['guest-backup', backUp, 'planned.step-differs'],
  ['guest-backup', { input: { vmid: 101, storage: 'nas' } }, undefined],
  ['guest-disk-move', move, 'planned.step-differs'],
  ['guest-disk-move', combine(move, { fast: { kind: 'lvmthin' } }), undefined],
  ['backup-job-create', combine(create, { nas: { kind: 'pbs' } }), 'planned.step-differs'],
  ['backup-job-create', combine(create, { input: { 'keep-daily': 7 } }), undefined],
])(
  '%s, scheduled by an earlier release, only stops if its omitted field lost data (%#)',
  async (id, situation, key) => {
    const { book, input, plan } = await planIn(id, situation)
    const earlier = withoutKeys(plan.readings, ['overLimit', 'isOnZfs', 'leavesRetention'])
    expect(planDifference(book, { input, readings: earlier }, { input, readings: plan.readings })?.key).toBe(key)
  },
)
