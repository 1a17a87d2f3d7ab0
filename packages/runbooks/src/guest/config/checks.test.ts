import { configEdited, frozen, guestRows, isContainer, isProtected, isTemplate, poolFull } from '../../testing/rows.ts'
import { disk } from '../../testing/samples.ts'
import type { Situation } from '../../testing/situation.ts'
import { testWarnings } from '../../testing/step-tables.ts'
import { testChecks, testGuard, type Row } from '../../testing/tables.ts'

const request = (input: object = {}): Situation => ({ input: { vmid: 101, ...input } })

testChecks('guest-config', request({ memory: 2048 }), [
  ...guestRows,
  ['a VM would get a container’s setting', { input: { set: { swap: '512' } } }, 'config.not-of-it'],
  ['memory would be below the balloon', { config: { balloon: '2049' } }, 'memory.below-balloon'],
  ['memory would equal the balloon', { config: { balloon: '2048' } }, null],
])

testGuard('guest-config', 'change', request({ memory: 2048 }), [configEdited])

testChecks('guest-agent', request(), [...guestRows, isContainer, isTemplate])

testChecks('guest-boot-order', request(), [
  ...guestRows,
  ['there is no disk', { config: { scsi0: null } }, 'boot.no-disk'],
])

testChecks('guest-fix', request({ rule: 'disk-discard-missing' }), [
  ...guestRows,
  ['the problem is gone', { config: { scsi0: `${disk},discard=on` } }, 'fix.nothing'],
])

testChecks('guest-notes', request({ before: '', notes: 'mine' }), [
  ...guestRows,
  ['somebody else has edited the notes', { config: { description: 'theirs' } }, 'notes.changed'],
])

testChecks('guest-web-page', request({ url: 'https://web.example' }), [
  ['the notes are full', { config: { description: 'x'.repeat(8190) } }, 'web-page.no-room'],
])

testChecks('guest-disk-grow', request({ disk: 'scsi0', gib: 16 }), [
  ...guestRows,
  frozen,
  poolFull,
  ['the disk does not exist', { config: { scsi0: null } }, 'disk.missing'],
  ['the disk is the node’s', { config: { scsi0: '/dev/sdb,size=8G' } }, 'hardware.host-path'],
  ['the disk would shrink', { input: { gib: 7 } }, 'disk.smaller'],
])

const config = { ide2: 'fast:vm-101-cloudinit,media=cdrom', sshkeys: 'key' }
const noDrive: Row = ['there is no cloud-init drive', { config: { ide2: null } }, 'cloudinit.no-drive']

testChecks('guest-cloudinit', { ...request(), config }, [...guestRows, isContainer, noDrive])

testChecks('guest-cloudinit-settings', { ...request({ ip: '192.0.2.50/24' }), config }, [
  ...guestRows,
  noDrive,
  ['the guest would be its own gateway', { input: { gateway: '192.0.2.50' } }, 'clone.gateway-own'],
  ['the gateway is in another network', { input: { gateway: '198.51.100.1' } }, 'clone.gateway-outside'],
  ['the last way to sign in is removed', { input: { keys: null } }, 'clone.no-access'],
  ['there never was a way to sign in', { config: { sshkeys: null } }, null],
])

testChecks('guest-put-back', request({ lines: { scsi0: null } }), [
  ...guestRows,
  isProtected,
  ['the setting is back already', { config: { scsi0: null } }, 'put-back.same'],
  ['the setting cannot be written', { input: { lines: { 'lxc.idmap': 'u 0 0 1' } } }, 'put-back.none'],
])

testWarnings('guest-config', request({ memory: 8192 }), [
  ['the node’s memory is not known', { alder: { memoryFree: null } }, 'config.memory-unchecked'],
])

testWarnings('guest-put-back', request({ lines: { ide2: 'local:iso/a.iso,media=cdrom' } }), [
  ['the former image is hidden', { 'storage.findVolume': 'hidden' }, 'power.item-unchecked'],
  ['the former image cannot be checked', { 'storage.findVolume': null }, 'power.item-unchecked'],
])
