import { expect, test } from 'vitest'
import { parseAppliance } from './appliance.ts'

const volid = 'local:import/site.ova'

test('reads an appliance as PVE does, with its disks in the order of their slots', () => {
  const found = parseAppliance(volid, {
    'create-args': { name: 'site', cores: '4', memory: '8192', ostype: 'win10', bios: 'ovmf' },
    disks: {
      scsi10: { volid: `${volid}/last.vmdk` },
      scsi2: { volid: `${volid}/disk 1.vmdk`, size: 1024 },
      efidisk0: 1,
    },
    net: { net0: { model: 'vmxnet3' }, net1: { model: 'other' } },
  })
  expect(found).toEqual({
    name: 'site',
    cores: 4,
    memory: 8192,
    system: 'win10',
    uefi: true,
    disks: [
      { place: 'scsi2', volume: `${volid}/disk 1.vmdk`, bytes: 1024 },
      { place: 'scsi10', volume: `${volid}/last.vmdk`, bytes: null },
    ],
    cards: ['vmxnet3', 'e1000'],
  })
})

test('an appliance cannot add other settings to a configuration', () => {
  const found = parseAppliance(volid, {
    'create-args': { name: 'a,hookscript=x', cores: '-1', memory: { toString: '' }, ostype: '../x' },
    disks: {
      scsi0: { volid: `${volid}/a.vmdk,import-from=/etc/shadow` },
      scsi1: { volid: 'local:import/other.qcow2' },
      args: { volid: `${volid}/b.vmdk` },
    },
    net: { net0: { model: 'virtio,bridge=secret' } },
  })
  expect(found).toMatchObject({ name: null, cores: null, memory: null, system: null, disks: [], cards: ['e1000'] })
})
