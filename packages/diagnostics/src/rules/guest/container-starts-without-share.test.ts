import { shareGuard } from '@steward/verdicts/attachments'
import { expect, test } from 'vitest'
import { containerInputs } from '../../testing/guests.ts'
import { subjectsOf, testReading } from '../../testing/inputs.ts'
import { containerStartsWithoutShare as rule } from './container-starts-without-share.ts'

const path = '/run/pve-shares/share-data'

test.for([
  ['a whole NFS share', 'nfs', { mp0: `${path},mp=/data` }, 1],
  ['one that is checked', 'nfs', { mp0: `${path},mp=/data`, [shareGuard.key]: `/bin/own\n${shareGuard.value}` }, 0],
  ['a directory in it', 'nfs', { mp0: `${path}/films,mp=/data` }, 0],
  ['an SMB share, which PVE tries before it creates the mount point', 'cifs', { mp0: `${path},mp=/data` }, 0],
] as const)('%s', ([, type, values, count]) => {
  const storageConfig = testReading([{ storage: 'share-data', type, path, content: 'iso' }])
  expect(subjectsOf(rule, { ...containerInputs(values), storageConfig })).toHaveLength(count)
})
