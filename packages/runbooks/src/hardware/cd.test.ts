import { testCalls } from '../testing/step-tables.ts'

const iso = 'local:iso/debian.iso'
const insertInto = (slot: string) => [`POST /nodes/alder/qemu/101/config ${slot}=${iso},media=cdrom digest`]

testCalls('guest-cd', { input: { vmid: 101, media: 'iso', file: iso, boot: false } }, [
  ['the VM has no drive', {}, insertInto('ide3')],
  ['a disk is pending in the last slot', { pending: { ide3: 'fast:vm-101-disk-1' } }, insertInto('ide2')],
  ['a CD drive is pending there', { pending: { ide3: 'none,media=cdrom' } }, insertInto('ide3')],
])
