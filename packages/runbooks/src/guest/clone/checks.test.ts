import { replaceTemplateNotes } from '@steward/images'
import type { UsedAddress } from '../../pve-reader.ts'
import { diskDeletionRows, frozen, guestRows, poolFull, takesOnly, vmidTaken } from '../../testing/rows.ts'
import { password, stopped } from '../../testing/samples.ts'
import { combine, type Situation } from '../../testing/situation.ts'
import { testChecks, testGuard, testUndoGuard } from '../../testing/tables.ts'

const clones: Situation = { input: { vmid: 101, name: 'copy', count: 1 } }
const inUse = (used: UsedAddress): Situation => ({ 'cluster.usedAddresses': { used: [used], unread: [] } })

testChecks('guest-clones', clones, [
  ...guestRows,
  frozen,
  poolFull,
  ['the storage has no space', { fast: { free: 0 } }, 'clone.storage-full'],
  takesOnly('nas', 'rootdir'),
  [
    'the datacenter forbids the chosen VMID',
    {
      input: { first: 102 },
      'cluster.vmidRange': { lower: 100, upper: 1000 },
      'cluster.vmidRefusal': 'guest ID 102 was used before',
    },
    'vmid.forbidden',
  ],
  ['the guest uses a disk of the node', { config: { scsi1: '/dev/sdb' } }, 'clone.host-disks'],
  ['it runs with a TPM', { config: { tpmstate0: 'fast:vm-101-disk-1' } }, 'clone.tpm-runs'],
  ['a second address has no card', { input: { ip1: '198.51.100.5/24' } }, 'clone.no-second-card'],
])

testChecks('guest-clones', { ...clones, guest: { ...stopped, kind: 'lxc' } }, [
  ['the container runs', { guest: { status: 'running' } }, 'clone.container-runs'],
  ['it has a bind mount', { config: { mp0: '/srv,mp=/data' } }, 'clone.mounts'],
])

testChecks('guest-clones', combine(clones, { input: { target: 'beech' }, fast: { shared: true } }), [
  ['the other node cannot read the disks', { fast: { shared: false } }, 'clone.local'],
  ['it cannot read a snippet', { config: { cicustom: 'user=local:snippets/a.yml' } }, 'clone.snippet-local'],
  ['it cannot read the chosen storage', { input: { storage: 'local' } }, 'clone.target-local'],
])

const description = replaceTemplateNotes('', {
  template: 'web',
  image: 'debian-13',
  name: 'Debian 13',
  build: null,
  source: 'https://images.example/debian.qcow2',
  sum: null,
  user: null,
  agent: null,
  created: '2026-12-01',
})
const fromImage = combine(clones, {
  input: { password, ip: '192.0.2.50/24' },
  guest: { ...stopped, template: true },
  config: { description, scsi0: 'fast:base-101-disk-0,size=8G', ide2: 'fast:vm-101-cloudinit,media=cdrom' },
})

testChecks('guest-clones', fromImage, [
  ['a linked clone has no space', { fast: { free: 0 } }, 'clone.storage-full'],
  ['nobody could sign in', { input: { password: undefined } }, 'clone.no-access'],
  ['a guest has the address', inUse({ address: '192.0.2.50', vmid: 103 }), 'clone.address-taken'],
  ['a node has the address', inUse({ address: '192.0.2.50', node: 'beech' }), 'clone.address-node'],
  ['a guest has another address', inUse({ address: '192.0.2.5', vmid: 103 }), null],
])

const clone: Situation = { input: { vmid: 101, newid: 102, name: 'copy' } }
const cloned: Situation = { other: { name: 'copy' }, config: { scsi0: 'fast:vm-102-disk-0' } }

testChecks('guest-clone', clone, [...guestRows, frozen])

testGuard('guest-clone', 'copy', clone, [vmidTaken('clone.taken')])

testUndoGuard('guest-clone', 'copy', { ...clone, atStep: cloned }, diskDeletionRows('storage.in-use'))
