import { expect, test } from 'vitest'
import { guestsOfBackupJob } from './backup-jobs.ts'

const guests = [
  { vmid: 101, node: 'a', pool: 'family' },
  { vmid: 102, node: 'a', pool: null },
  { vmid: 103, node: 'b', pool: null },
]

test.each([
  [{ all: 1 }, [101, 102, 103]],
  [{ exclude: '102' }, [101, 103]],
  [{ all: 1, node: 'b' }, [103]],
  [{ pool: 'family', exclude: '101' }, [101]],
  [{ vmid: '102, 103,999' }, [102, 103]],
  [{}, []],
])('a job with %j selects %j', (job, vmids) => {
  expect(guestsOfBackupJob(job, guests).map(({ vmid }) => vmid)).toEqual(vmids)
})
