import { expect, test } from 'vitest'
import { cloudInitDrive } from '../../testing/cloud-init.ts'
import { stopped, twoGuestInputs } from '../../testing/guests.ts'
import { guest, now, subjectsOf, testReading } from '../../testing/inputs.ts'
import { guestAddressShared as rule } from './guest-address-shared.ts'

const dhcp = { net0: 'virtio=BC:24:11:00:00:01,bridge=vmbr0' }
const fixed = { ...dhcp, ...cloudInitDrive, ipconfig0: 'ip=192.0.2.57/24' }
const address = { text: '192.0.2.57', toldAt: now - 60 }

test.each([
  ['both have it from DHCP', dhcp, dhcp, {}, ['guest/101']],
  ['DHCP hands out another’s static address', dhcp, fixed, {}, ['guest/100']],
  ['both are static, which another rule reports', fixed, fixed, {}, []],
  ['they are in different VLANs', dhcp, { net0: `${dhcp.net0},tag=9` }, {}, []],
  ['one has a second card', dhcp, { ...dhcp, net1: 'virtio,bridge=vmbr1' }, {}, []],
  ['one is off', dhcp, dhcp, stopped, []],
  ['one has restarted since', dhcp, dhcp, { startedAt: now - 10 }, []],
  ['one has a new address', dhcp, dhcp, { address: { ...address, text: '192.0.2.58' } }, []],
])('two guests were seen with one address, and %s', (_, first, second, more, subjects) => {
  const guests = testReading([guest(100, { address }), guest(101, { address, ...more })])
  expect(subjectsOf(rule, { ...twoGuestInputs(first, second), guests })).toEqual(subjects)
})
