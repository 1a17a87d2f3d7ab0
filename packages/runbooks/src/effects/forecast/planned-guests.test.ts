import { expect, test } from 'vitest'
import type { PveAct } from '../../acts.ts'
import { plannedGuests } from './planned-guests.ts'

const source = { template: '1', scsi0: 'tank:base-900-disk-0,size=3G', unused0: 'tank:vm-900-disk-1', cores: '2' }
const call = (path: string, parameters = {}, method: PveAct['method'] = 'POST'): PveAct => ({
  kind: 'pve',
  method,
  path: `/nodes/alder/qemu${path}`,
  parameters,
  node: 'alder',
  shell: null,
  asRoot: false,
  task: null,
})
const after = (...acts: PveAct[]) =>
  plannedGuests(acts, {
    current: async () => source,
    ofSnapshot: async (_, name) => (name === 'old' ? { cores: '1' } : null),
    ofBackup: async ({ volid }) => (volid === 'nas:backup/b' ? { scsi0: 'tank:vm-900-disk-0,size=3G' } : null),
  })

test('a clone has its source’s settings with those of all later calls', async () => {
  const guests = await after(
    call('/900/clone', { newid: 101, full: '0', name: 'web', target: 'beech' }),
    call('/101/config', { scsi1: 'tank:cloudinit', delete: 'cores' }),
    call('/101/resize', { disk: 'scsi0', size: '8G' }),
  )
  const values = {
    template: '0',
    name: 'web',
    scsi0: 'tank:base-900-disk-0/vm-101-disk-0,size=8G',
    scsi1: 'tank:vm-101-cloudinit,media=cdrom',
  }
  expect(guests).toEqual([{ vmid: 101, kind: 'qemu', node: 'beech', before: null, after: values }])
})

test('a new disk has its size, and a moved one its new storage', async () => {
  expect(
    await after(
      call('', { vmid: 101, scsi0: 'fast:2,ssd=1' }),
      call('/900/move_disk', { disk: 'scsi0', storage: 'fast' }),
    ),
  ).toMatchObject([
    { before: null, after: { scsi0: 'fast:vm-101-disk-0,ssd=1,size=2G' } },
    { before: source, after: { scsi0: 'fast:vm-900-disk-0,size=3G' } },
  ])
})

test('a restore and a rollback bring back the saved configuration', async () => {
  expect(
    await after(
      call('', { vmid: 101, archive: 'nas:backup/b', storage: 'fast' }),
      call('', { vmid: 102, archive: 'nas:backup/b', force: true }),
      call('/900/snapshot/old/rollback'),
    ),
  ).toMatchObject([
    { before: null, after: { scsi0: 'fast:vm-101-disk-0,size=3G' } },
    { before: source, after: { scsi0: 'tank:vm-102-disk-0,size=3G' } },
    { before: source, after: { cores: '1' } },
  ])
})

test.each([
  ['removed again', [call('/900/clone', { newid: 101 }), call('/101', {}, 'DELETE')]],
  [
    'restored from an unreadable backup',
    [call('', { vmid: 101, archive: 'nas:backup/a' }), call('/101/config', { cores: 4 })],
  ],
  ['only started', [call('/900/status/start')]],
])('a guest that is %s has no planned configuration', async (_, acts) => {
  expect(await after(...acts)).toEqual([])
})

test('a removed device leaves the boot order', async () => {
  const acts = [call('/900/config', { boot: 'order=scsi0;ide2;net0' }), call('/900/config', { delete: 'ide2' })]
  expect(await after(...acts)).toMatchObject([{ after: { boot: 'order=scsi0;net0' } }])
})
