import { describe, expect, test } from 'vitest'
import { guest } from '../guest/testing/guest.ts'
import { rawAct } from '../testing/raw-act.ts'
import { archive, disk, printed, snapshot, stopped } from '../testing/samples.ts'
import { combine, readerFor, type Situation } from '../testing/situation.ts'
import { planIn, plannedStep } from '../testing/tables.ts'
import { withDatasets } from '../testing/zfs.ts'
import { consequencesOf } from './calls/lookup.ts'
import { checkEffects } from './check.ts'

const listing = (...names: string[]): Situation => ({
  'node.runCommand': printed(names.map((name) => `tank/vm-101-disk-0@${name}\n`).join('')),
})
const onZfs: Situation = {
  fast: { kind: 'zfspool' },
  guest: stopped,
  input: { vmid: 101 },
  ...listing('monday', 'friday'),
}
const move = combine(onZfs, { input: { disk: 'scsi0', storage: 'nas', keepSource: false } })
const detached = { scsi0: null, unused0: disk }

describe.each<[Parameters<typeof planIn>[0], Situation]>([
  ['guest-disk-move', move],
  ['guest-disk-move', combine(move, { guest: { kind: 'lxc' }, input: { disk: 'rootfs' } })],
  ['guest-delete', {}],
  ['guest-disk-delete', { input: { disk: 'unused0' }, config: detached }],
  ['guest-restore', { input: { archive, from: 'alder', over: true } }],
])('%s', (id, situation) => {
  test('names the snapshots of other tools, and needs a typed confirmation', async () => {
    const { plan } = await planIn(id, combine(onZfs, situation))
    expect(plan.checks.map(({ says }) => says)).toContainEqual({
      key: 'safety.zfs-destroys',
      params: { volid: disk, count: 2, oldest: 'monday', newest: 'friday' },
    })
    expect(plan).toMatchObject({ confirm: expect.any(String), impact: { data: 'lost' } })
  })
})

test.each<[string, Situation, string[]]>([
  ['there is no SSH access', { 'node.runCommand': null }, ['safety.zfs-may-destroy']],
  ['the dispatcher refuses', { 'node.runCommand': { ...printed('refused'), status: 126 } }, ['safety.zfs-may-destroy']],
  ['the pool is on another host', { fast: { kind: 'zfs' } }, ['safety.zfs-may-destroy']],
  [
    'all snapshots are PVE’s',
    { ...listing('own', '__replicate_101-0_1__'), 'guest.snapshots': [snapshot('own')], 'guest.snapshotConfig': {} },
    [],
  ],
  ['the source is kept', { input: { keepSource: true }, 'guest.snapshots': [snapshot('own')] }, []],
  ['only another disk is on ZFS', { config: { scsi0: 'local:101/vm-101-disk-1.raw,size=1G', scsi1: disk } }, []],
])('a move only needs a confirmation for what it cannot rule out: %s', async (_, change, keys) => {
  const { plan } = await planIn('guest-disk-move', combine(move, change))
  expect(plan.checks.flatMap(({ level, says }) => (level === 'ok' ? [] : says.key))).toEqual(keys)
  expect(plan.confirm).toBe(keys.length > 0 ? 'web' : null)
})

test.each([
  ['zfspool', false],
  ['nfs', true],
])('the undo of a move to %s deletes the copy: %s', async (kind, deletes) => {
  const { undo } = await plannedStep('guest-disk-move', 'move', combine(move, { nas: { kind } }))
  const act = typeof undo === 'object' && 'act' in undo ? undo.act('fast') : null
  expect(act?.kind === 'pve' ? 'delete' in act.parameters : null).toBe(deletes)
})

const live = { target: 'beech', online: '1', 'with-local-disks': '1' }
const replicatedTo = (target: string): Situation => ({ 'guest.replication': [{ id: '101-0', target, syncedAt: 1 }] })

test.each<[string, 'POST' | 'DELETE', string, Record<string, string>, Situation, boolean]>([
  ['a live migration', 'POST', 'qemu/101/migrate', live, replicatedTo('cedar'), true],
  ['one whose snapshots cannot be listed', 'POST', 'qemu/101/migrate', live, { 'node.runCommand': null }, true],
  ['one to a replica', 'POST', 'qemu/101/migrate', live, replicatedTo('beech'), false],
  [
    'one of a disk that is not replicated',
    'POST',
    'qemu/101/migrate',
    live,
    { ...replicatedTo('beech'), config: { scsi0: `${disk},replicate=0` } },
    true,
  ],
  ['an offline migration', 'POST', 'qemu/101/migrate', { ...live, online: '0' }, {}, false],
  ['a restore beside an unused disk', 'POST', 'qemu', { archive, force: '1' }, { config: detached }, false],
  ['deleting a volume', 'DELETE', `storage/fast/content/${encodeURIComponent(disk)}`, {}, {}, true],
])('whether %s loses them', async (...[, method, path, parameters, change, loses]) => {
  const { effects } = consequencesOf(rawAct(method, `/nodes/alder/${path}`, { parameters }), guest)
  const { confirm } = await checkEffects(effects, readerFor(combine(onZfs, change)))
  expect(confirm !== null).toBe(loses)
})

test.each<[string, Situation, string]>([
  [
    'are named',
    withDatasets({ name: 'tank/base-101-disk-0', snapshots: ['__base__', 'daily'] }),
    'safety.zfs-destroys',
  ],
  ['are unknown without SSH access', { 'node.runCommand': null }, 'safety.zfs-may-destroy'],
])('the snapshots of a template’s disk %s', async (_, change, key) => {
  const template = { config: { template: '1', scsi0: 'fast:base-101-disk-0,size=32G' } }
  const { plan } = await planIn('guest-delete', combine(onZfs, template, change))
  expect(plan.checks.map(({ says }) => says.key)).toContain(key)
})
