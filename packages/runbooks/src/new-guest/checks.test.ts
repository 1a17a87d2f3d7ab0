import { diskDeletionRows, noQuorum, poolFull, storageRows, takesOnly, vmidTaken } from '../testing/rows.ts'
import { file, password } from '../testing/samples.ts'
import type { Situation } from '../testing/situation.ts'
import { testChecks, testGuard, testUndoGuard, type Row } from '../testing/tables.ts'

const input = { node: 'alder', source: 'local', storage: 'fast', name: 'new', newid: 102, gib: 8, bridge: 'vmbr0' }
const fromFile = (from: string, volid: string, more: object): Situation => ({
  input: { ...input, from, [from]: volid, ...more },
  files: [file(volid)],
  outputs: { vmid: 102 },
})

const placementRows: Row[] = [
  noQuorum,
  poolFull,
  ...storageRows('fast'),
  vmidTaken('rule.vmid-taken'),
  ['the datacenter forbids the VMID', { 'cluster.vmidRefusal': 'guest ID 500 was used before' }, 'vmid.forbidden'],
  ['a hidden guest has the VMID', { 'guest.ownerOf': { name: null } }, 'vmid.taken-hidden'],
  ['the node is offline', { alder: { online: false } }, 'template.node-offline'],
]
const container = fromFile('file', 'local:vztmpl/debian.tar.zst', { password })

const created: Situation = { other: {}, config: { scsi0: 'fast:vm-102-disk-0' } }

testChecks('container-create', container, [
  ...placementRows,
  takesOnly('fast', 'images'),
  ['the template is gone', { files: [] }, 'import.not-read'],
])

testGuard('container-create', 'create', container, [vmidTaken('template.vmid-taken')])

const vm = fromFile('iso', 'local:iso/debian.iso', { cores: 8, memory: 2048, start: true })

testChecks('vm-create', vm, [
  ...placementRows,
  takesOnly('fast', 'rootdir'),
  ['it has more cores than the node', { input: { cores: 9 } }, 'new.too-many-cores'],
  ['the node has no KVM', { alder: { hvm: false } }, 'kvm.missing'],
])

testUndoGuard('vm-create', 'create', { ...vm, atStep: created }, diskDeletionRows('storage.in-use'))
