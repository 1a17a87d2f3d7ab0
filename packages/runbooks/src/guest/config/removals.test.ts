import { expect, test } from 'vitest'
import { testWarnings } from '../../testing/step-tables.ts'
import { plannedStep } from '../../testing/tables.ts'
import { shortenedBootOrder } from './removals.ts'

const config = { boot: 'order=ide2;net0', ide2: 'none,media=cdrom', net0: 'virtio,bridge=vmbr0' }

test.each([
  ['a card in it is removed', config, { net0: null }, { from: config.boot, to: 'order=ide2' }],
  ['its only device is removed', { boot: 'order=net0' }, { net0: null }, { from: 'order=net0', to: null }],
  ['another card is removed', config, { net1: null }, null],
  ['a CD drive is removed', config, { ide2: null }, null],
  ['the change sets it', config, { net0: null, boot: 'order=ide2' }, null],
  ['it has the legacy format', { boot: 'cdn' }, { net0: null }, null],
])('the boot order to restore if %s', (_, now, wanted, expected) => {
  expect(shortenedBootOrder(now, wanted)).toEqual(expected)
})

test.each([
  ['', ['net0', 'boot']],
  ['VM.Config.Disk', ['net0']],
])('for a user who lacks "%s", the removal of a card covers %s', async (lacking, keys) => {
  const may = (_: string, privilege: string) => privilege !== lacking
  const step = await plannedStep('guest-network-remove', 'change', { input: { vmid: 101, nic: 'net0' }, config, may })
  expect(step.change?.map(({ what }) => what)).toEqual(keys)
})

testWarnings('guest-network-remove', { input: { vmid: 101, nic: 'net0' }, config }, [
  [
    'its undo may not restore the boot order',
    { may: (_, name) => name !== 'VM.Config.Disk' },
    'config.boot-not-undone',
  ],
])
