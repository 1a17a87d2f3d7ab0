import { expect, test } from 'vitest'
import { aliasesOf, resolveAliases } from './aliases.ts'

test.each([
  ['backup-prune', { vmids: [101], 'keep-last': 2, daily: 1 }, { guests: [101], last: 2, daily: 1 }],
  ['backup-prune', { vmids: [101], guests: [101] }, { guests: [101] }],
  ['backup-prune', null, null],
  ['storage-edit', { 'keep-daily': null }, { keepDaily: null }],
  ['nodes-and-guests-update', { runningGuests: 'migrate', vmids: [101] }, { guests: 'migrate', vmids: [101] }],
  ['guest-clone', { copy: 'full' }, { full: { storage: null } }],
  ['guest-clone', { copy: 'linked' }, {}],
  ['guest-clone', { storage: 'nas' }, { full: { storage: 'nas' } }],
  ['guest-clone', { copy: 'full', full: { storage: 'nas' } }, { full: { storage: 'nas' } }],
  ['backup-job-edit', { 'keep-daily': 7, keep: { 'keep-last': 1 } }, { keep: { 'keep-last': 1, 'keep-daily': 7 } }],
  ['backup-job-edit', { retention: 'storage' }, { keep: null }],
  ['backup-job-edit', { retention: 'own' }, { keep: {} }],
] as const)('%s stores %j as %j', (runbook, sent, stored) => {
  const { input, issues } = resolveAliases(aliasesOf(runbook), sent)
  expect({ input, issues }).toStrictEqual({ input: stored, issues: [] })
})

test.each([
  ['backup-prune', { vmids: [101], guests: [102] }, 'vmids'],
  ['storage-edit', { 'keep-last': 1, keepLast: null }, 'keep-last'],
  ['guest-clone', { copy: 'linked', full: { storage: null } }, 'copy'],
  ['guest-clone', { copy: 'linked', storage: 'nas' }, 'copy'],
  ['guest-clone', { copy: true }, 'copy'],
  ['backup-job-edit', { 'keep-daily': 7, keep: null }, 'retention'],
  ['backup-job-edit', { 'keep-daily': 7, keep: { weekly: 4 } }, 'keep'],
  ['backup-job-edit', { 'keep-daily': 7, keep: 30 }, 'keep'],
] as const)('%s refuses %j at %s', (runbook, sent, field) => {
  expect(resolveAliases(aliasesOf(runbook), sent).issues).toMatchObject([{ path: [field] }])
})
