import { expect, test } from 'vitest'
import { serializeGuestIdentity } from '../../data/store/tables/guest-identities.ts'
import { isAnotherGuest } from './guest-identities.ts'

const container = (name: string, mac: string | null) => ({
  kind: 'lxc',
  name,
  config: serializeGuestIdentity({
    hostname: name,
    ...(mac !== null && { net0: `name=eth0,hwaddr=BC:24:11:00:00:${mac}` }),
  }),
})
const dns = container('dns', '01')

test('a container that gets a new MAC address or a new name stays the same guest, but not with both', () => {
  expect(isAnotherGuest(dns, container('dns', '02'), 'changed')).toBe(false)
  expect(isAnotherGuest(dns, container('web', '01'), 'changed')).toBe(false)
  expect(isAnotherGuest(dns, container('web', '02'), 'changed')).toBe(true)
})

test.each(['removed', 'unobserved'] as const)(
  'a guest that was %s is another one, unless it is its backup',
  (cause) => {
    expect(isAnotherGuest(dns, container('dns', '02'), cause)).toBe(true)
    expect(isAnotherGuest(dns, container('web', null), cause)).toBe(true)
    expect(isAnotherGuest(dns, dns, cause)).toBe(false)
  },
)

test('a container never is the VM that had its VMID', () => {
  expect(isAnotherGuest({ ...dns, kind: 'qemu' }, dns, 'changed')).toBe(true)
})

test('a guest without anything that identifies it stays the same after a restart of Steward', () => {
  const bare = { kind: 'qemu', name: null, config: '{}' }
  expect(isAnotherGuest(bare, bare, 'unobserved')).toBe(false)
  expect(isAnotherGuest(bare, bare, 'removed')).toBe(true)
})

test('a successor with the MAC address of the removed guest is another one', () => {
  const vm = (end: number) => ({
    kind: 'qemu',
    name: 'web',
    config: serializeGuestIdentity({ net0: 'virtio=BC:24:11:00:00:01', smbios1: `uuid=${end}`, meta: `ctime=${end}` }),
  })
  expect(isAnotherGuest(vm(1), vm(2), 'unobserved')).toBe(true)
  expect(isAnotherGuest(dns, container('web', '01'), 'removed')).toBe(true)
})
