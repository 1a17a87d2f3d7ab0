import { expect, test } from 'vitest'
import { guestRows, isProtected } from '../testing/rows.ts'
import { disk } from '../testing/samples.ts'
import { planIn, testChecks, testGuard } from '../testing/tables.ts'

testChecks('guest-wanted', { input: { vmid: 101, memory: 2048 } }, [
  ...guestRows,
  ['nothing differs', { config: { memory: '2048' } }, 'wanted.same'],
  ['only the unit differs', { input: { memory: '４G' }, config: { memory: '4096' } }, 'wanted.same'],
  ['the document is outdated', { input: { digest: '0'.repeat(16) } }, 'wanted.old'],
  ['a disk would shrink', { input: { disks: { scsi0: { size: '4G' } } } }, 'wanted.shrink'],
])

testChecks('guest-wanted', { input: { vmid: 101, disks: {} } }, [
  isProtected,
  ['only the confirmed disk is detached', { input: { mayDetach: ['scsi0'] } }, null],
  ['a disk was added since the confirmation', { input: { mayDetach: [] } }, 'wanted.old'],
])

test('the child runs of a document may only detach what its plan shows', async () => {
  const { book, input, plan } = await planIn('guests-wanted', { input: { guests: { 101: { disks: {} } } } })
  expect(book.batch?.(input, plan.readings).runs).toMatchObject([{ input: { mayDetach: ['scsi0'] } }])
})

testChecks('guests-wanted', { input: { guests: { 101: { memory: 2048 } } } }, [
  ['nothing differs', { config: { memory: '2048' } }, 'wanted.same-many'],
])
// The first step changes the digest, so the later ones compare their own settings.
const disks = { scsi0: { size: '16G' }, scsi1: { storage: 'fast', size: '8G' } }
const afterGrowth = { input: { vmid: 101, memory: 2048, disks }, atStep: { config: { scsi0: `${disk},size=16G` } } }

testGuard('guest-wanted', 'change', afterGrowth, [
  ['the setting is edited', { config: { memory: '512' } }, 'config.changed'],
])

testGuard('guest-wanted', 'attach', afterGrowth, [['the slot is taken', { config: { scsi1: disk } }, 'config.changed']])
