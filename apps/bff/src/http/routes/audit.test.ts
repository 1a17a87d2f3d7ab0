import type { AuditRow } from '@steward/contracts'
import { expect, test } from 'vitest'
import { auditPageSize } from '../../data/store/tables/audit.ts'
import { auditHandlers } from './audit.ts'
import { allPrivileges, fakeRequestAuth } from './testing/fake-request-auth.ts'

const lena = { user: 'lena@pve', privileges: allPrivileges }
const mia = { user: 'mia@pve', privileges: { 'VM.Audit': 1 } }

/** Each row is `CLUSTER USER`. */
async function listed(signIns: Parameters<typeof fakeRequestAuth>, lines: string[]) {
  const requestAuth = fakeRequestAuth(...signIns)
  const rows = lines.map((detail, index) => {
    const [cluster, user] = detail.split(' ')
    return { seq: lines.length - index, cluster, user, action: '', detail, calls: [] as AuditRow['calls'] }
  })
  const { listAudit } = auditHandlers({
    requestAuth,
    registry: { all: requestAuth.settled },
    audit: { list: (before = Infinity) => rows.filter(({ seq }) => seq < before).slice(0, auditPageSize) },
    runs: { titles: () => new Map() },
  } as never)
  return ((await listAudit({ query: {} } as never, {} as never)) as typeof rows).map(({ detail }) => detail)
}

test('other users’ rows need their cluster, and those of no connected cluster need all', async () => {
  const rows = ['c0 bob@pve', 'c1 bob@pve', 'c1 lena@pve', 'c1 mia@pve', 'removed bob@pve']
  expect(await listed([lena, mia], rows)).toEqual(['c0 bob@pve', 'c1 mia@pve'])
  expect(await listed([lena, lena], rows)).toEqual(rows)
})

test('a page of hidden rows does not end the list', async () => {
  const hidden = Array.from({ length: auditPageSize }, () => 'c1 bob@pve')
  expect(await listed([lena, mia], [...hidden, 'c0 bob@pve'])).toEqual(['c0 bob@pve'])
})
