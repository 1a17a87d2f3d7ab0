import { stopped } from '../testing/samples.ts'
import type { Situation } from '../testing/situation.ts'
import { testCalls, testSteps, testVerify, testWarnings } from '../testing/step-tables.ts'
import { testChecks } from '../testing/tables.ts'

const efidisk0 = 'fast:vm-101-disk-1,efitype=4m,pre-enrolled-keys=1,size=4M'
const enrolled = { efidisk0: `${efidisk0},ms-cert=2023k` }
const uefi: Situation = { input: { vmid: 101 }, config: { bios: 'ovmf', efidisk0 } }

testChecks('guest-secure-boot-certificates', uefi, [
  ['it has them', { config: enrolled }, 'secure-boot.nothing'],
  ['PVE is too old', { alder: { version: '9.1.6' } }, 'secure-boot.old-pve'],
  ['PVE 8 is too old', { alder: { version: '8.4.17' } }, 'secure-boot.old-pve'],
  ['PVE 8 is new enough', { alder: { version: '8.4.21' } }, null],
  ['PVE is new enough', { alder: { version: '9.1.10' } }, null],
])
testWarnings('guest-secure-boot-certificates', uefi, [
  ['it runs Windows', { config: { ostype: 'win11' } }, 'secure-boot.bitlocker'],
])
testSteps('guest-secure-boot-certificates', uefi, [
  ['it runs', {}, 'change reboot enrolled'],
  ['it is off', { guest: stopped }, 'change enrolled'],
])
testVerify('guest-secure-boot-certificates', 'enrolled', uefi, [
  ['the marker is only pending', { pending: enrolled }, 'fails'],
  ['it is applied', { config: enrolled }, 'succeeds'],
])

const address = '192.0.2.50'
const fixed = { ipconfig0: `ip=${address}/24,gw=192.0.2.1` }
const card = { net0: 'virtio=BC:24:11:00:00:01,bridge=vmbr0' }
const configs = (own: Record<string, string>, other = own): Situation => ({
  'guest.config': ({ vmid }) => ({ digest: 'd1', pending: {}, values: vmid === 101 ? own : other }),
})
const clones: Situation = {
  input: { vmid: 101, other: 102, address },
  other: {},
  ...configs({}),
  'guest.addresses': [address],
  'GET /nodes/{node}/lxc/{vmid}/interfaces': [{ name: 'eth0', inet: `${address}/24` }],
  'guest.agentRuns': true,
  'guest.fileInside': { text: 'a'.repeat(32) },
}

testChecks('guest-own-address', clones, [
  ['the address has changed', { 'guest.addresses': ['192.0.2.51'] }, 'own-address.nothing'],
  ['the other guest is gone', { other: null }, 'own-address.nothing'],
])
testSteps('guest-own-address', clones, [
  ['the machine ID is the same', {}, 'machine-id reboot new-address'],
  ['the MAC address is too', configs(card), 'change machine-id reboot new-address'],
  ['both addresses are static', configs(fixed), 'change reboot new-address'],
  ['only the other one is', configs({}, fixed), 'by-hand'],
  ['the machine IDs differ', { 'guest.fileInside': ({ vmid }) => ({ text: String(vmid).padEnd(32, '0') }) }, 'by-hand'],
  ['the agent runs nothing', { 'guest.agentRuns': false }, 'by-hand'],
  ['it is a container', { guest: { kind: 'lxc' } }, 'machine-id reboot new-address'],
])
testCalls('guest-own-address', { ...clones, guest: stopped }, [
  [
    'it is a restored copy',
    configs({ ...card, ...fixed }),
    ['POST /nodes/alder/qemu/101/config net0=virtio=BC:24:11:3E:6B:B5,bridge=vmbr0 ipconfig0=ip=dhcp digest'],
  ],
])
testVerify('guest-own-address', 'new-address', clones, [
  ['the address is the same', {}, 'fails'],
  ['it has only one of the other family', { 'guest.addresses': ['2001:db8::1'] }, 'fails'],
  ['it has another', { 'guest.addresses': ['192.0.2.51'] }, 'succeeds'],
])
