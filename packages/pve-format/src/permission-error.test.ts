import { expect, test } from 'vitest'
import { parsePermissionError } from './permission-error.ts'

test.each([
  ['Permission check failed (/vms/101, VM.Audit|VM.Backup)', { path: '/vms/101', privilege: 'VM.Audit' }],
  ['storage is offline', null],
])('the error "%s" names %j', (message, permission) => {
  expect(parsePermissionError(message)).toEqual(permission)
})
