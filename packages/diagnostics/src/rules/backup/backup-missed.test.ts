import { expect, test } from 'vitest'
import { backupInputs } from '../../testing/backups.ts'
import { findingsOf } from '../../testing/inputs.ts'
import { backupMissed } from './backup-missed.ts'

test('the guests that a job has missed are one problem, without those for which it failed', () => {
  const inputs = backupInputs([{ cause: 'missing' }, { cause: 'missing', vmid: '102' }, { job: 'weekly' }])
  expect(findingsOf(backupMissed, inputs)).toMatchObject([
    { subject: { id: 'nightly' }, params: { count: 2, names: 'shop, wiki' } },
  ])
})
