import { expect, test } from 'vitest'
import { z } from 'zod'
import { findRunbook } from '@steward/runbooks'
import { ignoredFieldChecks, inputNamesOf } from './checks.ts'
import { unknownFields } from './unknown.ts'

function checksFor(runbook: string, input: object) {
  const book = findRunbook(runbook) ?? expect.fail(runbook)
  const scope = {
    subject: book.subject({ id: '101-0', volid: 'nas:backup/x' }).kind,
    inputNames: inputNamesOf(book.input),
  }
  return ignoredFieldChecks(unknownFields(book.input, input, ['input']), scope)
}

test.each([
  ['backup-prune', { vmid: 101 }, 'guests'],
  ['backup-prune', { VM_IDs: [] }, 'guests'],
  ['backup-prune', { gests: [101] }, 'guests'],
  ['backup-prune', { onlyGuests: [101] }, 'guests'],
  ['backup-prune', { 'keep-daily': 7 }, 'daily'],
  ['backup-prune', { dialy: 7 }, 'daily'],
  ['backup-job-edit', { exclude: '101' }, 'allExcept'],
  ['backup-job-create', { starttime: '02:00' }, 'time'],
  ['backup-job-run', { vmid: 101 }, 'id'],
  ['save-point-return', { vmid: 101 }, 'vmids'],
  ['storage-add', { 'encryption-key': 'autogen' }, 'key'],
  ['cluster-update', { node: 'alder' }, 'nodes'],
])('%s with %j is blocked, and %s is suggested', (runbook, input, nearest) => {
  expect(checksFor(runbook, input)).toMatchObject([
    {
      level: 'block',
      says: { key: 'engine.field-unknown-limit', params: { field: `input.${Object.keys(input)[0]}`, nearest } },
    },
  ])
})

test.each([
  ['guest-delete', { dry_run: true }, 'block'],
  ['guest-delete', { dry_run: false }, 'warning'],
  ['guest-backup', { remove: 0 }, 'block'],
  ['guest-backup', { remove: 1 }, 'warning'],
  ['backup-job-create', { pool: 'family' }, 'block'],
  ['backup-job-create', { pool: null }, 'warning'],
  ['backup-job-create', { all: 1 }, 'warning'],
  ['guest-power', { node: 'alder' }, 'warning'],
  ['guest-power', { timeout: 60 }, 'warning'],
  ['guest-power', { constructor: 1 }, 'warning'],
  ['backup-delete', { vmid: 101 }, 'warning'],
  ['network-bridge', { tag: 10 }, 'warning'],
  ['cluster-update', { notes: 'monthly' }, 'warning'],
  ['storage-add', { smbversion: '3' }, 'warning'],
])('%s with %j gets a %s', (runbook, input, level) => {
  expect(checksFor(runbook, input)).toMatchObject([{ level }])
})

test.each([
  ['guest-snapshot', { vmstate: true }, 'memory'],
  ['guest-clones', { full: true }, 'copy'],
  ['vm-create', { vmid: 150 }, 'newid'],
  ['guest-snapshot', { descripton: 'x' }, 'description'],
])('%s with %j gets a warning that suggests %s', (runbook, input, nearest) => {
  expect(checksFor(runbook, input)).toMatchObject([{ level: 'warning', says: { params: { nearest } } }])
})

test('a limit for a runbook without fields is blocked', () => {
  expect(checksFor('packages-refresh', { node: 'alder' })).toMatchObject([
    { level: 'block', says: { key: 'engine.field-no-effect-limit' } },
  ])
})

test('a limit is not lost among many harmless fields, and no value is shown', () => {
  const harmless = Object.fromEntries(Array.from({ length: 100 }, (_, index) => [`x${index}`, 'secret']))
  const checks = checksFor('backup-prune', { ...harmless, vmid: 101 })
  expect(checks).toHaveLength(20)
  expect(checks[0]).toMatchObject({ id: 'ignored-field:input.vmid', level: 'block' })
  expect(JSON.stringify(checks)).not.toContain('secret')
})

test('unknown fields are found in lists, records, unions and optional objects', () => {
  const item = z.object({ a: z.number() })
  const schema = z.object({
    list: z.array(item).default([]),
    record: z.record(z.string(), item),
    union: z.union([z.string(), item]).nullable().optional(),
    loose: z.looseObject({}),
  })
  const sent = { a: 1, b: 2 }
  const found = unknownFields(schema, { list: [sent], record: { x: sent }, union: sent, loose: sent })
  expect(found.map(({ parents, name }) => [...parents, name].join('.'))).toEqual(['list.0.b', 'record.x.b', 'union.b'])
})
