import type { AuditRow } from '@steward/contracts'
import { expect, test } from 'vitest'
import { auditPageSize } from '../../data/store/tables/audit.ts'
import { auditHandlers } from './audit.ts'
import { allPrivileges, fakeRequestAuth } from './testing/fake-request-auth.ts'

const lena = { user: 'lena@pve', privileges: allPrivileges }
const mia = { user: 'mia@pve', privileges: { 'VM.Audit': 1 } }

/** Each row is `CLUSTER USER`. */
async function rowsFor(signIns: Parameters<typeof fakeRequestAuth>, lines: string[], calls: object[] = []) {
  const requestAuth = fakeRequestAuth(...signIns)
  const rows = lines.map((detail, index) => {
    const [cluster, user] = detail.split(' ')
    return { seq: lines.length - index, cluster, user, action: '', detail, calls: calls as AuditRow['calls'] }
  })
  const { listAudit } = auditHandlers({
    requestAuth,
    registry: { all: requestAuth.settled },
    audit: { list: (before = Infinity) => rows.filter(({ seq }) => seq < before).slice(0, auditPageSize) },
    runs: { titles: () => new Map() },
  } as never)
  return (await listAudit({ query: {} } as never, {} as never)) as typeof rows
}
const listed = async (...args: Parameters<typeof rowsFor>) => (await rowsFor(...args)).map(({ detail }) => detail)

test.for([
  ['a guest’s log', { result: '@steward state\nlog hunter2' }],
  ['the query of a URL', { result: 'OK', parameters: { url: 'https://files.example/a.iso?token=hunter2' } }],
] as const)('only a row’s own user reads %s', async ([, call]) => {
  const rows = await rowsFor([lena, lena], ['c0 lena@pve', 'c0 bob@pve'], [call])
  expect(rows.map((row) => JSON.stringify(row).includes('hunter2'))).toEqual([true, false])
})

test('other users’ rows need their cluster, and those of no connected cluster need all', async () => {
  const rows = ['c0 bob@pve', 'c1 bob@pve', 'c1 lena@pve', 'c1 mia@pve', 'removed bob@pve']
  expect(await listed([lena, mia], rows)).toEqual(['c0 bob@pve', 'c1 mia@pve'])
  expect(await listed([lena, lena], rows)).toEqual(rows)
})

test('a page of hidden rows does not end the list', async () => {
  const hidden = Array.from({ length: auditPageSize }, () => 'c1 bob@pve')
  expect(await listed([lena, mia], [...hidden, 'c0 bob@pve'])).toEqual(['c0 bob@pve'])
})
