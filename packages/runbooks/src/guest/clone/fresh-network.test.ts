import { expect, test } from 'vitest'
import { replaceStaticWithDhcp, withAddresses, withSlaac, withSecondAddress } from './fresh-network.ts'

test('a clone keeps no static address of its source, on any card or in either family', () => {
  expect(
    replaceStaticWithDhcp({
      ipconfig0: 'ip6=2001:db8::10/64,gw6=fe80::1',
      ipconfig1: 'ip=10.9.0.5/24,gw=10.9.0.1,ip6=dhcp',
      ipconfig2: 'ip=dhcp',
      net0: 'virtio=BC:24:11:00:00:01,bridge=vmbr0',
    }),
  ).toEqual({ ipconfig0: 'ip6=auto', ipconfig1: 'ip=dhcp,ip6=dhcp' })
  expect(
    replaceStaticWithDhcp({
      rootfs: 'local:1',
      net0: 'name=eth0,bridge=vmbr0,hwaddr=BC:24:11:00:00:02,ip=10.0.0.5/24,ip6=2001:db8::5/64',
      net1: 'name=eth1,bridge=vmbr1,ip=dhcp',
    }),
  ).toEqual({ net0: 'name=eth0,bridge=vmbr0,ip=dhcp,ip6=auto' })
})

test('the address goes to the first card, and the others use DHCP', () => {
  const config = { ipconfig0: 'ip=10.0.0.5/24', ipconfig1: 'ip=10.9.0.5/24' }
  const v6 = { address: 'fd00::7/64', gateway: 'fe80::1' }
  expect(withAddresses(config, [v6])).toEqual({ ipconfig0: 'ip6=fd00::7/64,gw6=fe80::1', ipconfig1: 'ip=dhcp' })
  const v4 = { address: '10.0.0.7/24', gateway: undefined }
  expect(withAddresses(config, [v4, v6])['ipconfig0']).toBe('ip=10.0.0.7/24,ip6=fd00::7/64,gw6=fe80::1')
})

test('a card’s automatic IPv6 configuration is kept next to a new IPv4 address', () => {
  const v4 = { address: '10.0.0.7/24', gateway: '10.0.0.1' }
  expect(withAddresses({ ipconfig0: 'ip=dhcp,ip6=auto' }, [v4])).toEqual({
    ipconfig0: 'ip=10.0.0.7/24,ip6=auto,gw=10.0.0.1',
  })
})

test('sets an automatic IPv6 address and one for the second card, in VMs and containers', () => {
  expect(withSlaac({ net0: 'virtio,bridge=vmbr0' })).toEqual({ ipconfig0: 'ip6=auto' })
  expect(withSecondAddress({ ipconfig1: 'ip=dhcp,ip6=auto' }, '10.9.0.7/24')).toEqual({
    ipconfig1: 'ip=10.9.0.7/24,ip6=auto',
  })
  expect(
    withSecondAddress(
      { rootfs: 'local:1', net1: 'name=eth1,bridge=vmbr1,hwaddr=BC:24:11:00:00:02,ip=dhcp' },
      'fd00::7/64',
    ),
  ).toEqual({ net1: 'name=eth1,bridge=vmbr1,ip=dhcp,ip6=fd00::7/64' })
})
