import { expect, test } from 'vitest'
import { rawAct } from '../../testing/raw-act.ts'
import { consequencesOf } from './lookup.ts'

test.each([
  ['POST', 'status', {}, ['stops-node']],
  ['POST', 'lxc/101/status/reboot', {}, ['stops-guest', 'starts-guest']],
  ['POST', 'lxc/101/migrate', { restart: '1' }, ['stops-guest']],
  ['POST', 'qemu/101/migrate', {}, []],
  ['POST', 'qemu/101/snapshot', {}, ['takes-snapshot']],
  ['DELETE', 'qemu/101/snapshot/before', { force: '1' }, ['deletes-snapshot']],
  ['POST', 'qemu/101/snapshot/before/rollback', {}, ['rolls-back-snapshot']],
  ['DELETE', 'qemu/101', {}, ['deletes-disks']],
  ['DELETE', 'storage/fast/content/fast%3Avm-101-disk-0', {}, ['deletes-disks']],
  ['PUT', 'qemu/101/config', { delete: 'unused0' }, ['deletes-disks']],
  ['PUT', 'qemu/101/config', { delete: 'scsi0', force: '1' }, ['deletes-disks']],
  ['PUT', 'qemu/101/config', { delete: 'scsi0' }, []],
  ['PUT', 'qemu/101/resize', {}, ['takes-space']],
  ['POST', 'qemu', { archive: 'a' }, ['takes-space', 'relies-on-backup']],
  ['POST', 'lxc', { restore: '1', force: '1' }, ['takes-space', 'relies-on-backup', 'deletes-disks']],
  ['PUT', 'network', {}, ['risks-vote']],
  ['PUT', 'qemu/101/config', { scsi1: 'fast:8,ssd=1' }, ['takes-space']],
  ['POST', 'vzdump', { mode: 'stop' }, ['takes-space', 'stops-guest']],
  ['POST', 'vzdump', {}, ['takes-space']],
  ['POST', 'vzdump', { stop: '1' }, []],
] as const)('%s %s with %j has the effects %j', (method, path, parameters, effects) => {
  expect(
    consequencesOf(rawAct(method, [`/nodes/alder/${path}`], { parameters })).effects.map(({ kind }) => kind),
  ).toEqual(effects)
})
