import { testPermissions, testWrite } from '../testing/writes.ts'
import { planIn, testChecks } from '../testing/tables.ts'
import { testCalls, testChildRuns, testWarnings } from '../testing/step-tables.ts'
import type { Situation } from '../testing/situation.ts'
import { vmConfig } from '../testing/samples.ts'
import { expect, test } from 'vitest'
import { guestDocumentOf } from './state.ts'

const wanted = (document: object): Situation => ({ input: { vmid: 101, ...document } })
const config = 'POST /nodes/alder/qemu/101/config'
const added = wanted({ disks: { scsi0: {}, scsi1: { storage: 'nas', size: '8G' } } })
const otherVolumes = { unused0: 'fast:vm-101-disk-1', efidisk0: 'fast:vm-101-disk-2', tpmstate0: 'fast:vm-101-disk-3' }

testCalls('guest-wanted', {}, [
  ['a setting differs', wanted({ memory: 2048 }), [`${config} memory=2048 digest`]],
  [
    'a disk grows',
    wanted({ disks: { scsi0: { size: '16G' } } }),
    ['PUT /nodes/alder/qemu/101/resize disk=scsi0 size=16G digest'],
  ],
  ['a disk is new', added, [`${config} scsi1=nas:8 digest`]],
  ['no disk is listed', { ...wanted({ disks: {} }), config: otherVolumes }, [`${config} delete=scsi0 digest`]],
  [
    'a CD drive names the slot of a disk',
    wanted({ memory: 2048, cdroms: { scsi0: 'none' } }),
    [`${config} memory=2048 digest`],
  ],
  [
    'a card has no MAC address',
    wanted({ networks: { net0: { bridge: 'vmbr0', firewall: true } } }),
    [`${config} net0=${vmConfig.net0},firewall=1 digest`],
  ],
])
testWarnings('guest-wanted', wanted({ memory: 2048 }), [
  ['a disk is left out', wanted({ disks: {} }), 'wanted.detached'],
  ['a card is left out', wanted({ networks: { net1: { bridge: 'vmbr0' } } }), 'wanted.cards-removed'],
  [
    'a card’s firewall is removed',
    {
      ...wanted({ networks: { net0: { bridge: 'vmbr0', tag: 20, firewall: null } } }),
      config: { net0: `${vmConfig.net0},firewall=1` },
    },
    'wanted.options-removed',
  ],
  [
    'a disk’s option is removed',
    { ...wanted({ disks: { scsi0: { backup: null } } }), config: { scsi0: `${vmConfig.scsi0},backup=0` } },
    'wanted.options-removed',
  ],
  [
    'a mount point is left out',
    { ...wanted({ disks: { rootfs: {} } }), guest: { kind: 'lxc' }, config: { mp0: 'fast:vm-101-disk-1,mp=/data' } },
    'wanted.detached',
  ],
])
testPermissions('guest-wanted', added, ['VM.Config.Disk /vms/101', 'Datastore.AllocateSpace /storage/nas'])

const { digest } = guestDocumentOf('qemu', vmConfig, 'alder')
testChecks('guest-wanted', wanted({ digest, memory: 2048 }), [
  ['a disk is newer than the document', { config: { scsi1: 'fast:vm-101-disk-1,size=8G' } }, 'wanted.old'],
])
testChildRuns('guests-wanted', { other: {} }, [
  [
    'only the second guest differs',
    { input: { guests: { 101: { memory: 1024 }, 102: { digest, memory: 2048 } } } },
    [`guest-wanted digest=${digest} memory=2048 vmid=102 mayDetach=`],
  ],
])
test.each([
  'unused0',
  'scsi0',
  'rootfs',
  'mp0',
  'efidisk0',
  'tpmstate0',
  'vmstate',
  'lock',
  'delete',
  'force',
  'skiplock',
])('%s is refused among the options', async (key) => {
  await expect(planIn('guest-wanted', wanted({ options: { [key]: '' } }))).rejects.toHaveProperty('issues')
})

testWrite('guest-wanted', 'attach', added, {
  sends: `${config} scsi1=nas:8 digest`,
  done: { config: { scsi1: 'nas:101/vm-101-disk-0.raw' } },
  undo: `${config} delete=scsi1 force=1`,
  laterEdit: { config: { scsi1: 'fast:vm-101-disk-7' } },
})
