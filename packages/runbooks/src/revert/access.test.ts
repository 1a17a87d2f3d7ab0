import { expect, test } from 'vitest'
import { accessRevert } from './access.ts'

const warns = (now: Record<string, string>, lines: Record<string, string | null>) =>
  accessRevert
    .checks({ path: '/', lines, replaced: {} }, { now, quorate: true, user: 'mia@pve', gone: [] })
    .some(({ id }) => id === 'own')

test('a role of their own can cost a user the roles of their groups', () => {
  expect(warns({ '@admins': 'Administrator' }, { 'mia@pve': 'PVEAuditor' })).toBe(true)
  expect(warns({ 'mia@pve': 'Administrator' }, { 'mia@pve': null })).toBe(true)
  expect(warns({ 'mia@pve': 'Administrator' }, { 'mia@pve': 'Administrator, PVEAuditor' })).toBe(false)
  expect(warns({ '@admins': 'Administrator' }, { 'tom@pve': 'PVEAuditor' })).toBe(false)
})
