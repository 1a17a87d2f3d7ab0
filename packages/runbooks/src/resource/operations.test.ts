import { maskedValue } from '@steward/pve-format'
import { assert, expect, test } from 'vitest'
import { block, listChecks, warn } from '../define-runbook.ts'
import { makePlan } from '../engine/plan.ts'
import { outputLookupFor } from '../engine/record.ts'
import { text, toggle } from '../form/fields.ts'
import { callEffects } from '../effects/calls/pve-calls.ts'
import { resources } from '../lists/resources.ts'
import { say } from '../say.ts'
import { entryStep } from './entry-step.ts'
import { comment } from './fields.ts'
import { findRunbook } from '../registry.ts'
import { upgradeReadings } from '../stored-readings.ts'
import { expectBlock, expectReason } from '../testing/assertions.ts'
import { readerFor, type Situation } from '../testing/situation.ts'
import { formatCall } from '../testing/tables.ts'
import { defineResource } from './define-resource.ts'
import { formRunbooksOf } from './form-runbooks.ts'
import { changeStep } from './operations.ts'

const users = defineResource({
  kind: 'user',
  noun: 'user',
  source: 'pve-access-control: src/PVE/API2/User.pm',
  path: '/access/users',
  entryPath: '/access/users/{userid}',
  idKey: 'userid',
  defaults: { enable: '1' },
  clearsWithEmpty: true,
  privilege: { privilege: 'User.Modify', on: '/access/{id}' },
  form: {
    titles: { create: 'resource.verb-edit', edit: 'resource.verb-edit' },
    id: text(),
    fields: { comment: comment().optional(), enable: toggle().default(true) },
  },
  read: async (_, pve) => ({ jobs: (await pve.get('/cluster/backup')).length }),
  checks: ({ from, to }, { jobs }) =>
    listChecks(
      jobs > 0 && !to && warn('jobs', say('job.undo')),
      !from && (jobs > 0 || to?.['comment'] === 'legacy') && block('old', say('rule.wrong'), 'input'),
    ),
  usedBy: async (_, pve) => (await pve.get('/access/acl')).map(({ path }) => path),
})

const mia = (settings = {}) => ({ 'GET /access/users': [{ userid: 'mia', comment: 'old', ...settings }] })
const nobody = { 'GET /access/users': [] }
const used = { ...mia(), 'GET /access/acl': [{ path: '/vms' }] }

async function plan(verb: string, fields: object, situation: Situation) {
  const book = formRunbooksOf(users).find(({ id }) => id === `user-${verb}`)
  assert(book)
  const input = book.input.parse({ userid: 'mia', ...fields })
  const { checks, readings, needs } = await makePlan(book, input, readerFor(situation))
  const [step] = book.steps(input, readings, outputLookupFor({ steps: [] }))
  assert(step && typeof step.undo === 'object' && 'act' in step.undo)
  return { checks, needs, step, undo: step.undo }
}

test.each([
  ['create', {}, nobody, 'POST /access/users userid=mia enable=1', 'DELETE /access/users/mia'],
  ['edit', { comment: null }, mia(), 'PUT /access/users/mia comment=', 'PUT /access/users/mia comment=old'],
  [
    'edit',
    { comment: 'old', enable: false },
    mia(),
    'PUT /access/users/mia enable=0',
    'PUT /access/users/mia enable=1',
  ],
  ['edit', { enable: true }, mia(), null, null],
  [
    'remove',
    {},
    mia({ comment: '{"a":1}' }),
    'DELETE /access/users/mia',
    'POST /access/users userid=mia comment={"a":1}',
  ],
])('%s with %j sends only what changes, and can be undone', async (verb, fields, situation, ...calls) => {
  const { step, undo, needs } = await plan(verb, fields, situation)
  expect([step.act, undo.act(null)].map((act) => (act?.kind === 'pve' ? formatCall(act) : act))).toEqual(calls)
  expect(needs).toEqual([{ path: '/access/mia', privilege: 'User.Modify' }])
})

test.each([
  ['create', 'resource.taken', mia()],
  ['edit', 'resource.missing', nobody],
  ['remove', 'resource.in-use', used],
  ['remove', null, mia()],
] as const)('the block of %s is %s', async (verb, key, situation) => {
  expectBlock((await plan(verb, {}, situation)).checks, key)
})

test.each([
  ['edit', 'the same setting is edited', mia({ comment: 'theirs' }), 'put-back.changed'],
  ['edit', 'another setting is edited', mia({ enable: 0 }), null],
  ['create', 'another entry takes the ID', mia(), 'put-back.changed'],
  ['remove', 'a setting is added', mia({ email: 'mia@example.org' }), 'put-back.changed'],
  ['remove', 'a warning applies', { ...mia(), jobs: { nightly: {} } }, 'put-back.changed'],
  ['remove', 'the entry comes into use', used, 'resource.in-use'],
] as const)('the guard of %s if %s after the plan', async (verb, _, later, key) => {
  const { step } = await plan(verb, { comment: 'mine' }, verb === 'create' ? nobody : mia())
  expectReason(
    [await step.guard?.(readerFor(later))].flatMap((reason) => reason ?? []),
    key,
  )
})

test.each([
  ['edit', 'the same setting is edited', true, mia({ comment: 'theirs' })],
  ['edit', 'another setting is edited', false, mia({ enable: 0 })],
  ['remove', 'a setting is added', true, mia({ email: 'mia@example.org' })],
  ['remove', 'a warning applies', true, { ...mia(), jobs: { nightly: {} } }],
] as const)('%s must be confirmed again if %s before the start: %s', async (verb, _, isChanged, later) => {
  const book = formRunbooksOf(users).find(({ id }) => id === `user-${verb}`)
  assert(book)
  const planIn = (situation: Situation) => makePlan(book, { userid: 'mia', comment: 'mine' }, readerFor(situation))
  expect((await planIn(mia())).identity !== (await planIn(later)).identity).toBe(isChanged)
})

test('undo does not remove a new entry that has come into use', async () => {
  const { undo } = await plan('create', {}, nobody)
  expectReason(
    [await undo.guard?.(readerFor(used))].flatMap((reason) => reason ?? []),
    'resource.in-use',
  )
})

test('undo does not remove a new entry if that would need a warning', async () => {
  const { undo } = await plan('create', {}, nobody)
  const reason = await undo.guard?.(readerFor({ ...mia(), jobs: { nightly: {} } }))
  expectReason(reason ? [reason] : [], 'resource.remove-instead')
})

test('a removal has no undo if the entry could not be added again', () => {
  const step = changeStep(users, { id: 'mia', from: { comment: 'legacy' }, to: null }, {} as never, {
    title: say('job.step'),
  })
  expect(step.undo).toEqual({ notPossible: { key: 'rule.wrong' } })
})

test('the undo of an edit is verified by its own settings, whatever else was compared before the edit', async () => {
  const change = { id: 'mia', from: { comment: 'old' }, to: { comment: 'new' } }
  const { undo } = entryStep(users, change, { title: say('job.step'), compared: ['comment', 'enable'] })
  assert(typeof undo === 'object' && 'act' in undo)
  expect(await undo.verify(readerFor(mia({ enable: 0 })), null)).toBeNull()
})

test('a setting whose password was masked is not written back', () => {
  const step = entryStep(users, { id: 'mia', from: { options: maskedValue }, to: {} }, { title: say('job.step') })
  expect(step.undo).toEqual({ notPossible: { key: 'storage-edit.undo-password' } })
})

test('undo does not add an entry that a check has come to block', async () => {
  const { undo } = await plan('remove', {}, mia())
  const reason = await undo.guard?.(readerFor({ ...nobody, jobs: { nightly: {} } }))
  expectReason(reason ? [reason] : [], 'rule.wrong')
})

test.each(resources)(
  'the calls of $kind have effects, or a reason for none',
  ({ path, entryPath, calls, noEffects }) => {
    const unknown = (calls ?? [`POST ${path}`, `PUT ${entryPath}`, `DELETE ${entryPath}`]).filter(
      (call) => !(call in callEffects),
    )
    expect(noEffects ? [] : unknown).toEqual([])
  },
)

const job = { options: { 'exclude-path': '/a\n/b', enabled: '1' }, lists: ['exclude-path'] }
const replica = { guest: { name: 'wiki', node: 'alder' }, job: { settings: { target: 'beech', rate: '5' } } }
test.each([
  ['backup-job-pause', { id: 'n', paused: true }, { job }, 'update', 'PUT /cluster/backup/n enabled=1'],
  ['backup-job-remove', { id: 'nn' }, { job }, 'remove', 'POST /cluster/backup id=nn exclude-path=/a\n/b enabled=1'],
  ['replication-edit', { id: '101-0', rate: 9 }, replica, 'write', 'PUT /cluster/replication/101-0 rate=5'],
  [
    'storage-edit',
    { storage: 'nas', enabled: false },
    { current: {}, nodes: [] },
    'write',
    'PUT /storage/nas delete=disable',
  ],
  [
    'settings-put-back',
    { kind: 'job', id: '1:2', lines: { schedule: '02:00' } },
    { now: null, newId: 'backup-1-2' },
    'write',
    'DELETE /cluster/backup/backup-1-2',
  ],
])('a run of %s that 0.10 has stored keeps its step and its undo', (id, input, old, stepId, call) => {
  const book = findRunbook(id)
  assert(book)
  const [step] = book.steps(input, upgradeReadings(book, old, { version: 1, input }), outputLookupFor({ steps: [] }))
  const act = typeof step?.undo === 'object' && 'act' in step.undo ? step.undo.act(null) : null
  expect([step?.id, act?.kind === 'pve' && formatCall(act)]).toEqual([stepId, call])
})
