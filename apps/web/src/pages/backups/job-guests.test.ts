import { guestRow } from '@steward/contracts/testing'
import { expect, test } from 'vitest'
import { guestsOfJob } from './job-guests.ts'

const guests = [
  { ...guestRow(101), node: 'a', pool: 'family' },
  { ...guestRow(102), node: 'a', pool: null },
  { ...guestRow(103), node: 'b', pool: null },
]

test.each([
  [{ all: 1 }, [101, 102, 103]],
  [{ all: 1, exclude: '102' }, [101, 103]],
  [{ all: 1, node: 'b' }, [103]],
  [{ pool: 'family' }, [101]],
  [{ vmid: '102, 103,999' }, [102, 103]],
  [{}, []],
])('a job with %j selects %j', (job, vmids) => {
  expect(guestsOfJob({ id: 'job', ...job }, guests).map(({ vmid }) => vmid)).toEqual(vmids)
})
