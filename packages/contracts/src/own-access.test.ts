import { expect, test } from 'vitest'
import { isOwnAccessChange } from './index.ts'

test.each([
  ['acl', '/vms/101', 'root@pam!steward-schedule-1a', null, 'StewardPower', true],
  ['acl', '/storage', 'root@pam!steward-schedule-1a', null, 'PVEAuditor', true],
  ['acl', '/vms/101', 'steward-board@pve!b1', 'StewardBoard', null, true],
  ['acl', '/', 'steward-board@pve', null, 'Administrator, StewardBoard', false],
  ['acl', '/', 'steward@pve', 'StewardReader', null, false],
  ['acl', '/vms/101', 'lena@pve', null, 'StewardPower', false],
  ['role', 'StewardPower', 'privs', null, 'VM.Audit', true],
  ['role', 'StewardPower', 'privs', 'VM.Audit', 'Sys.Modify', false],
  ['user', 'steward-test@pve', 'enable', null, '1', true],
  ['user', 'steward-test@pve', 'enable', '1', '0', false],
] as const)('%s %s, %s from %s to %s, is Steward’s own: %s', (...[kind, subject, key, from, to, isOwn]) => {
  expect(isOwnAccessChange({ kind, subject, changes: [{ key, from, to }] })).toBe(isOwn)
})
