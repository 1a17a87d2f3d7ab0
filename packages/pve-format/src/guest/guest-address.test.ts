import { expect, test } from 'vitest'
import { reachableAgentAddresses, staticIpv4Of, staticIpsOf } from './guest-address.ts'

test('only an address that PVE assigns counts', () => {
  const ipconfig0 = 'ip=192.0.2.7/24,gw=192.0.2.1'
  expect(staticIpv4Of({ ipconfig0, scsi1: 'nas:900/vm-900-cloudinit.qcow2,media=cdrom' })).toBe('192.0.2.7')
  expect(staticIpv4Of({ ipconfig0 })).toBeNull()
  expect(staticIpv4Of({ rootfs: 'a:b', net0: 'name=eth0,bridge=vmbr0,ip=192.0.2.9/24' })).toBe('192.0.2.9')
  expect(staticIpv4Of({ rootfs: 'a:b', net0: 'name=eth0,bridge=vmbr0,ip=dhcp' })).toBeNull()
})

test('addresses of an agent that do not lead to the guest are left out', () => {
  const at = (...addresses: string[]) => addresses.map((address) => ({ 'ip-address': address }))
  expect(
    reachableAgentAddresses([
      { name: 'lo', 'ip-addresses': at('127.0.0.1', '::1') },
      { name: 'eth0', 'ip-addresses': at('fe80::1', '2001:db8::7', '192.0.2.7') },
      { name: 'docker0', 'ip-addresses': at('172.17.0.1') },
      { name: 'eth1' },
    ]),
  ).toEqual(['192.0.2.7', '2001:db8::7'])
})

test('the configured addresses of all network cards are listed, IPv4 first', () => {
  const values = { rootfs: 'a:b', net0: 'name=eth0,ip=dhcp,ip6=fd00::9/64', net1: 'name=eth1,ip=10.0.0.9/8,ip6=auto' }
  expect(staticIpsOf(values)).toEqual(['10.0.0.9', 'fd00::9'])
})

test('the private address of a real network card comes first, and invalid ones are left out', () => {
  const devices = [
    { name: 'tun0', inet: '10.8.0.2/24' },
    { name: 'br-0123456789ab', inet: '172.18.0.1/16' },
    { name: 'wan', hwaddr: 'bc:24:11:00:00:01', inet: '203.0.113.5/24', inet6: 'fe80::1%12' },
    { name: 'br-lan', hwaddr: 'bc:24:11:00:00:02', inet: '192.168.1.1/24', inet6: '<b>' },
  ]
  const config = { net0: 'virtio=BC:24:11:00:00:01', net1: 'virtio=BC:24:11:00:00:02' }
  expect(reachableAgentAddresses(devices, config)).toEqual(['192.168.1.1', '203.0.113.5', '10.8.0.2'])
})
