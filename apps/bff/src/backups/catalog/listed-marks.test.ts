import { expect, test } from 'vitest'
import { listedMarksOf } from './listed-marks.ts'

const name = 'backup/vm/101/2026-12-25T02:00:00Z'
const storages = [
  { storage: 'pbs', type: 'pbs', 'encryption-key': 'aa:aa' },
  { storage: 'pbs-plain', type: 'pbs' },
]

test.each([
  [{ size: 2 }, {}],
  [{ size: 1 }, { isUnfinished: true }],
  [{ bytes: 1 }, { isUnfinished: true }],
  [{ volid: 'local:snippets/empty.yaml', size: 1 }, {}],
  [{ encrypted: 'aa:aa' }, {}],
  [{ encrypted: 'bb:bb' }, { missingKey: 'bb:bb' }],
  [{ isEncrypted: true, keyFingerprint: 'bb:bb' }, { missingKey: 'bb:bb' }],
  [{ isEncrypted: true }, {}],
  [{ volid: `pbs-plain:${name}` }, {}],
  [{ volid: `pbs-plain:${name}`, isEncrypted: true }, { missingKey: '1' }],
  [{ volid: `unread:${name}`, encrypted: 'bb:bb' }, {}],
])('a file with %j has the marks %j', (file, marks) => {
  expect(listedMarksOf({ volid: `pbs:${name}`, ...file }, storages)).toEqual(marks)
})
