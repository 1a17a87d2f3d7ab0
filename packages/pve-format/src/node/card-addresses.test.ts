import { expect, test } from 'vitest'
import { parseCardAddresses, pciAddressInName } from './card-addresses.ts'

test.each([
  ['enp0s31f6', '0000:00:1f.6'],
  ['enP1p16s0np0', '0001:10:00.0'],
  ['enp0s20f0u2', '0000:00:14.0'],
  ['enp1s0f0v3', null],
  ['eno1', null],
])('%s is at %s', (name, address) => {
  expect(pciAddressInName(name)).toBe(address)
})

test('the kernel’s address comes before that in a name', () => {
  const text = [
    '2: enp1s0: <UP>\n    link/ether 02:00:00:00:00:01 parentbus pci parentdev 0000:02:00.0',
    '3: ens18: <UP>\n    link/ether 02:00:00:00:00:02 parentbus virtio parentdev virtio2\n    altname enp0s18',
    '4: vmbr0: <UP>',
  ].join('\n')
  expect(parseCardAddresses(text)).toEqual({ enp1s0: '0000:02:00.0', ens18: '0000:00:12.0', enp0s18: '0000:00:12.0' })
})
