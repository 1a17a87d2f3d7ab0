import { expect, test } from 'vitest'
import { parseGuestConfigFile } from './config-text.ts'
import { isSameGuest } from './identity.ts'

const vm = (name: string, seed: string) => ({
  name,
  smbios1: `uuid=0000000${seed}-0000-4000-8000-000000000000`,
  net0: `virtio=BC:24:11:00:00:0${seed},bridge=vmbr0`,
  meta: `creation-qemu=10.0.2,ctime=176000000${seed}`,
})
const ct = (hostname: string, mac: string | null) => ({
  hostname,
  ...(mac && { net0: `name=eth0,bridge=vmbr0,hwaddr=BC:24:11:00:00:${mac},type=veth` }),
})

test.each([
  ['renamed since', vm('web', '1'), vm('web-old', '1'), true],
  ['another guest with the same VMID', vm('web', '1'), vm('conflict', '2'), false],
  ['a copy with a new identity', vm('web', '1'), { ...vm('web', '2'), meta: vm('', '1').meta }, true],
  ['a network card that was replaced', vm('web', '1'), { ...vm('web', '1'), net0: 'virtio=AA:BB:CC:00:00:01' }, true],
  ['a container by its address', ct('dns', '01'), ct('pihole', '01'), true],
  ['another container', ct('dns', '01'), ct('dns', '02'), false],
  ['a container without network', ct('dns', null), ct('dns', null), true],
  ['nothing to compare', {}, ct('dns', '01'), null],
])('%s', (_, first, other, expected) => {
  expect(isSameGuest(first, other)).toBe(expected)
  expect(isSameGuest(other, first)).toBe(expected)
})

test("reads the configuration in a backup without its notes, its snapshots and vzdump's additions", () => {
  const text =
    '#name%3A notes\n#qmdump#map:scsi0:drive-scsi0:local-lvm:raw:\nname: web\r\nsmbios1: uuid=1\nscsi0: local-lvm:vm-1-disk-0,size=8G\n\n[before]\nname: older\n'
  expect(parseGuestConfigFile(text)).toEqual({
    name: 'web',
    smbios1: 'uuid=1',
    scsi0: 'local-lvm:vm-1-disk-0,size=8G',
  })
})
