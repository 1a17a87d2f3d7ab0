import { expect, test, vi } from 'vitest'
import * as z from 'zod'
import type { Situation } from '../testing/situation.ts'
import { testCalls, testWarnings } from '../testing/step-tables.ts'
import { planIn, testChecks } from '../testing/tables.ts'
import { testPermissions } from '../testing/writes.ts'
import { DesiredGuestsInput } from './schema.ts'
import { parseGuestDocument } from './yaml-document.ts'

const web = { name: 'web-1', clone: { template: 101 } }
const template: Situation = {
  guest: { template: true, status: 'stopped' },
  config: { scsi0: 'fast:base-101-disk-0,size=8G' },
}
const creation: Situation = { ...template, input: { vmid: 102, ...web } }
const cloned = (options: object) => ({ clone: { template: 101, ...options } })
const key = `ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAI${'A'.repeat(43)}`

testChecks('guest-wanted', creation, [
  ['the template is missing', { guest: null }, 'wanted.no-template'],
  ['the source is no template', { guest: { template: false } }, 'wanted.no-template'],
  ['another guest has the VMID', { other: {} }, 'wanted.other-guest'],
  ['a hidden guest has the VMID', { 'guest.ownerOf': { name: null } }, 'vmid.taken-hidden'],
  ['it was created before', { other: {}, config: { name: 'web-1' } }, 'wanted.same'],
  ['its node lacks the disks', { input: { node: 'beech' } }, 'clone.local'],
  ['a disk would shrink', { input: { disks: { scsi0: { size: '4G' } } } }, 'wanted.shrink'],
  ['nothing would install its keys', { input: cloned({ keys: [key] }) }, 'wanted.no-cloud-init'],
  [
    'cloud-init installs them',
    { input: cloned({ keys: [key] }), config: { ide2: 'fast:vm-101-cloudinit,media=cdrom' } },
    null,
  ],
])

const copy = 'POST /nodes/alder/qemu/101/clone newid=102 name=web-1'
const config = 'POST /nodes/alder/qemu/102/config'
const start = 'POST /nodes/alder/qemu/102/status/start'

testCalls('guest-wanted', creation, [
  ['it has only a name', {}, [`${copy} full=0`, start]],
  [
    'it is a full copy that stays off',
    { input: cloned({ copy: 'full', start: false, pool: 'family' }) },
    [`${copy} full=1 pool=family`],
  ],
  [
    'its card changes, without the MAC address of the template',
    { input: { networks: { net0: { bridge: 'vmbr0', firewall: true } } } },
    [`${copy} full=0`, `${config} net0=virtio,bridge=vmbr0,firewall=1`, start],
  ],
  [
    'its disks change',
    { input: { disks: { scsi0: { size: '16G', ssd: true }, scsi1: { storage: 'nas', size: '8G' } } } },
    [
      `${copy} full=0`,
      `${config} scsi1=nas:8`,
      'PUT /nodes/alder/qemu/102/resize disk=scsi0 size=16G',
      `${config} scsi0=<volume>,ssd=1`,
      start,
    ],
  ],
])
testPermissions('guest-wanted', { ...creation, input: { ...creation.input, memory: 2048 } }, [
  'VM.Clone /vms/101',
  'Datastore.AllocateSpace /storage/fast',
  'SDN.Use /sdn/zones/localnetwork/vmbr0',
  'VM.Allocate /vms/102',
  'VM.PowerMgmt /vms/102',
  'VM.Config.Memory /vms/102',
])

const atAddress = (last: number) => ({ ...web, options: { ipconfig0: `ip=192.0.2.${last}/24` } })
testChecks('guests-wanted', { ...template, input: { guests: { 102: atAddress(40), 103: atAddress(41) } } }, [
  [
    'two guests get one address',
    { input: { guests: { 102: atAddress(40), 103: atAddress(40) } } },
    'wanted.address-twice',
  ],
  ['their template changes too', { input: { guests: { 101: { cores: 4 }, 102: web } } }, 'wanted.template-changes'],
])

test('what new guests would inherit with their VMIDs is read once, and named', async () => {
  const read = vi.fn(() => ({ found: [{ vmid: 103, kind: 'job', name: 'nightly' } as const], isComplete: true }))
  const { plan } = await planIn('guests-wanted', {
    ...template,
    input: { guests: { 102: web, 103: web } },
    'cluster.vmidReferences': read,
  })
  expect(read.mock.calls).toEqual([[[102, 103]]])
  expect(plan.checks.map(({ id }) => id)).toContain('vmid-job-103')
})

test('a new guest needs a name', () => {
  const { wrong } = parseGuestDocument('guests:\n  102:\n    clone: {template: 101}')
  expect(wrong).toMatchObject([{ line: 3, says: { key: 'wanted.needs-name' } }])
})

test('every value of the document has a type in the API', () => {
  const schema = JSON.stringify(z.toJSONSchema(DesiredGuestsInput, { io: 'input' }), (name, value) =>
    name === 'description' && typeof value === 'string' ? undefined : value,
  )
  expect(schema.match(/"\w+":\{\}/g)).toBeNull()
})

testWarnings('guest-wanted', creation, [
  ['another guest has the name', { other: { vmid: 120, name: 'WEB-1' } }, 'clone.names-taken'],
])
testWarnings('guests-wanted', { ...template, input: { guests: { 102: web, 103: { ...web, name: 'web-2' } } } }, [
  ['two new guests have one name', { input: { guests: { 102: web, 103: web } } }, 'wanted.name-twice'],
])
