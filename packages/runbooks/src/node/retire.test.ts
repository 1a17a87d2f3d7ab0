import { expect, test } from 'vitest'
import type { BackupFile, CephDaemon } from '../pve-reader.ts'
import { ReadRefused } from '../reader/errors.ts'
import { backup } from '../testing/samples.ts'
import { combine, type Situation } from '../testing/situation.ts'
import { testWarnings } from '../testing/step-tables.ts'
import { planIn, testChecks } from '../testing/tables.ts'

const living: Situation = {
  input: { node: 'alder' },
  guest: null,
  local: { content: ['backup'] },
  'cluster.qdevice': null,
}
const dead = combine(living, {
  alder: { online: false },
  local: { content: [] },
  'node.references': { replications: [], storages: [], backups: [], orphans: [], services: [], rules: [], groups: [] },
})
const daemons = (node: string | null, ...kinds: CephDaemon['kind'][]): Situation => ({
  'safety.cephDaemons': kinds.map((kind) => ({ kind, id: kind === 'osd' ? '3' : 'a', node })),
})

/** alder has a local backup, unless `places` replaces it. */
function backups(places: Record<string, BackupFile> = {}): Situation {
  const all = Object.entries({ 'alder/local': backup(19), ...places })
  return {
    'backup.files': ({ node, storage }) =>
      all.flatMap(([place, file]) => (place === `${node}/${storage}` ? [file] : [])),
  }
}
const only = 'retire.only-backups'

testChecks('node-retire', living, [
  ['it has an OSD', daemons('alder', 'osd'), 'retire.ceph'],
  ['it has only a manager', daemons('alder', 'mgr'), 'retire.ceph'],
  ['only another node has Ceph', daemons('beech', 'osd', 'mon'), null],
  ['an OSD has no known node', daemons(null, 'osd'), 'retire.ceph-unknown'],
  ['Ceph cannot be read', { 'safety.cephDaemons': null }, 'retire.ceph-unknown'],
  ['it has the only backup', backups(), only],
  ['that is overridden', { ...backups(), overrides: ['backups:alder'] }, null],
  ['that storage is shared', { ...backups(), local: { shared: true } }, null],
  ['that backup is unfinished', backups({ 'alder/local': backup(19, { fault: 'unfinished' }) }), null],
  ['a shared storage has another', backups({ 'beech/nas': backup(18) }), null],
  ['another node has one', backups({ 'cedar/local': backup(18) }), null],
  ['that node is offline', { ...backups({ 'cedar/local': backup(18) }), cedar: { online: false } }, only],
  ['the other is unfinished', backups({ 'beech/nas': backup(18, { fault: 'unfinished' }) }), only],
  ['the other is of a former guest', backups({ 'beech/nas': backup(18, { former: 'same-type' }) }), only],
  ['the other is of another guest', backups({ 'beech/nas': backup(18, { vmid: 102 }) }), only],
])

function refuse(): never {
  throw new ReadRefused('no permission')
}

testWarnings('node-retire', combine(living, backups({ 'beech/nas': backup(19) })), [
  ['the other backup is older', backups({ 'beech/nas': backup(18) }), 'retire.newest-backups'],
  ['there is a QDevice', { 'cluster.qdevice': { host: '192.0.2.9', state: 'Connected' } }, 'retire.qdevice'],
  ['its storage is inactive', { local: { active: false } }, 'retire.unread-backups'],
  ['its storage cannot be listed', { 'backup.files': refuse }, 'retire.unread-backups'],
])

testWarnings('node-remove', { ...dead, ...daemons('beech', 'mon') }, [
  ['it had a monitor', daemons('alder', 'mon'), 'remove.ceph'],
  ['Ceph cannot be read', { 'safety.cephDaemons': null }, 'retire.ceph-unknown'],
  ['it had a storage for backups', { local: { content: ['backup'] } }, 'retire.unread-backups'],
  ['it had a newest backup', { 'backup.newestOn': [101] }, 'retire.newest-backups'],
])

test.each([
  [
    'node-retire',
    living,
    'ceph osd safe-to-destroy 3 && systemctl stop ceph-osd@3 && pveceph osd destroy 3 && pveceph mgr destroy a && pveceph mon destroy a',
  ],
  [
    'node-remove',
    dead,
    'ceph auth del mgr.a && ceph mon remove a && ceph osd safe-to-destroy 3 && ceph osd purge 3 --yes-i-really-mean-it',
  ],
] as const)('%s lists the commands that take the node out of Ceph', async (id, situation, removal) => {
  const { plan } = await planIn(id, { ...situation, ...daemons('alder', 'osd', 'mgr', 'mon') })
  expect(plan.blocked).toBe(situation === living)
  expect(plan.checks.flatMap(({ command }) => command ?? [])).toEqual([
    'ceph osd out 3',
    `${removal} && ceph osd crush remove alder`,
  ])
})
