import { expect, test } from 'vitest'
import { archive, task } from '../../testing/samples.ts'
import { combine, readerFor, type Situation } from '../../testing/situation.ts'
import { plannedStep, testChecks, testGuard } from '../../testing/tables.ts'
import { unprovenRestore } from '../../testing/unproven-restore.ts'

const mib = 1024 ** 2
const restore: Situation = { input: { vmid: 101, archive, from: 'alder', over: true } }

test.each<[string, Situation, failure: string | null, remark: string | null]>([
  ['has a little room', { fast: { free: 16 * mib } }, null, null],
  ['is full', { fast: { free: 15 * mib } }, 'restore.filled', null],
  ['is full, but has allocated the whole disk', { fast: { free: 0, kind: 'lvm' } }, null, null],
  ['has room, unlike another one', { nas: { free: 0 } }, null, null],
  ['cannot be read', { fast: { free: null } }, null, 'restore.space-unread'],
  [
    'cannot be read, and that of a second disk is full',
    { fast: { free: null }, nas: { free: 0 }, config: { scsi1: 'nas:101/vm-101-disk-0.raw' } },
    'restore.filled',
    null,
  ],
])('the result of a restore whose storage %s', async (_, change, failure, remark) => {
  const step = await plannedStep('guest-restore', 'restore', restore)
  const [after, later] = [readerFor(change), readerFor({})]
  const results = [await step.verify(after, null), await step.abortReason?.(later), await step.remark?.(later, null)]
  expect(results.map((says) => says?.key ?? null)).toEqual([failure, failure, remark])
})

testGuard('guest-restore', 'restore', combine(restore, { input: { over: false } }), [
  ['its storage has filled up', { fast: { free: 0 } }, 'restore.full'],
  ['its storage cannot be read', { fast: { free: null } }, null],
])

testChecks('guest-delete', { ...unprovenRestore(), input: { vmid: 101, halfMade: true } }, [
  ['the restore was verified', { 'cluster.leftovers': [] }, 'delete.whole'],
  ['the guest has run since', { 'guest.lastTask': task('qmstop') }, 'delete.whole'],
  ['it was edited since', { config: { cores: '2' } }, 'delete.whole'],
  [
    'a failed restore has left it as it was',
    { 'task.end': { outcome: 'failed', words: 'error', warnings: 0 } },
    'delete.whole',
  ],
  ['only one line is left of it', { 'cluster.leftovers': [], config: { name: null, scsi0: null, net0: null } }, null],
  [
    'it lists a volume of the original',
    unprovenRestore({ unused0: 'nas:101/vm-101-disk-0.raw' }),
    'delete.older-volume',
  ],
])
