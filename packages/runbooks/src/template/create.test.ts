import { testWrite } from '../testing/writes.ts'
import { plannedStep } from '../testing/tables.ts'
import { testFailureHandling, testLocks, testSkipping, testSteps } from '../testing/step-tables.ts'
import { combine, readerFor, type Situation } from '../testing/situation.ts'
import { backup, disk, file, gib, now, password } from '../testing/samples.ts'
import { expect, test } from 'vitest'
import { createGuestStep } from '../guest/clone/new-guest.ts'

const url = 'https://images.example/debian.qcow2'
const checksum = 'a'.repeat(64)
const create: Situation = {
  input: {
    image: 'rocky-9',
    node: 'alder',
    source: 'local',
    storage: 'fast',
    name: 'rocky',
    newid: 102,
    gib: 16,
    bridge: 'vmbr0',
    vlan: 20,
    password,
  },
  outputs: { vmid: 102 },
  'outside.text': `SHA256 (Rocky-9-GenericCloud-Base-9.6-20261201.0.x86_64.qcow2) = ${checksum}`,
  'outside.find': { url, bytes: gib, via: [] },
  'outside.start': new Uint8Array(),
}
const custom = combine(create, { input: { image: 'url', url, agent: false } })

testSteps('template-create', create, [['there is a password', {}, 'download allocate create grow password convert']])
testLocks('template-create', create, [
  ['the VMID is chosen', {}, ['node alder shared', 'guest 102', 'storage local shared']],
])
testFailureHandling('template-create', create, [
  ['the image is downloaded', {}, { download: 'undo provenByTask', create: 'undo untilDone' }],
])

test.each([
  ['the vendor’s', create],
  ['a typed', combine(custom, { input: { checksum } })],
])('PVE verifies the image with %s checksum', async (_, situation) => {
  expect((await plannedStep('template-create', 'download', situation)).act).toMatchObject({ parameters: { checksum } })
})
testSkipping('template-create', 'download', { ...custom, files: [file('local:import/debian.qcow2')] }, [
  ['an older file without a checksum still has the image’s name', {}, 'runs'],
])

test('the VM is created in its VLAN, and without the password, which PVE would store in plain text', async () => {
  const { act } = await plannedStep('template-create', 'create', create)
  expect(act).toHaveProperty('parameters.net0', 'virtio,bridge=vmbr0,tag=20')
  expect(act).not.toHaveProperty('parameters.cipassword')
})
testWrite('template-create', 'password', create, {
  sends: 'POST /nodes/alder/qemu/<vmid>/config cipassword=<secret>',
  done: { other: {}, config: { cipassword: '**********' } },
})
testWrite('template-create', 'convert', create, {
  sends: 'POST /nodes/alder/qemu/<vmid>/template',
  done: { other: { template: true } },
  notDone: { 'the VM is no template': { other: { template: false } } },
})

test('the volumes that a failed creation has left are only new ones of a VMID without a guest', async () => {
  const step = createGuestStep({
    node: 'alder',
    name: 'new',
    title: { key: 'title' },
    drives: { scsi0: 'fast:8' },
    options: {},
    known: () => 102 as never,
  })
  const files = [
    backup(19, { vmid: 102, volid: 'fast:vm-102-disk-0' }),
    backup(20, { vmid: 102, volid: 'fast:vm-102-disk-1' }),
    backup(20, { volid: disk }),
  ]
  expect(await step.leftoverVolumes?.(readerFor({ files }), now)).toEqual(['fast:vm-102-disk-1'])
  expect(await step.leftoverVolumes?.(readerFor({ files, other: {} }), now)).toEqual([])
})
