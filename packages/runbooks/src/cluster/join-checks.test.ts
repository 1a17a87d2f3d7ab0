import { ReadRefused, SecondFactorNeeded } from '../reader/errors.ts'
import { archive, backup, disk, now, otherIdentity, password, stopped, task, vmConfig } from '../testing/samples.ts'
import { expect, test } from 'vitest'
import type { MemberNow } from '../pve-reader.ts'
import { combine, readerFor, type Situation } from '../testing/situation.ts'
import { planIn, testChecks, testGuard, type Row } from '../testing/tables.ts'
import { splitNodeUrl } from './join-input.ts'

const fingerprint = Array(32).fill('AB').join(':')

const common: Situation = {
  guest: null,
  'node.clockOffset': now,
  'node.reaches': true,
}
const newcomer: Situation = {
  ...common,
  'cluster.membership': null,
  'cluster.ownName': 'cedar',
  'node.service': 'stopped',
  'node.configuredElsewhere': [],
}

/** Changes the node that joins, cedar, instead of the cluster. */
const onNewcomer = (...changes: Situation[]): Situation => ({
  at: async (target) => readerFor('stranger' in target ? combine(newcomer, ...changes) : common),
})

const refusing = (address: string, message = 'authentication failure', Refusal = ReadRefused): Situation => ({
  async at(target) {
    if ('stranger' in target && target.stranger.address === address) throw new Refusal(message)
    return readerFor(newcomer)
  },
})

const clusterOf = (member: Partial<MemberNow>, quorate = true): Situation => {
  const members = [{ name: 'cedar', votes: 1, links: {}, address: null, fingerprint, online: true, ...member }]
  return { 'cluster.membership': { name: 'home', version: 4, quorate, members } }
}
const hosts = (text: string): Situation => ({ 'GET /nodes/{node}/hosts': { data: text, digest: 'd1' } })
const withAddress = (address: string) =>
  onNewcomer(hosts(`${address} cedar`), {
    'node.addresses': [{ address, prefix: 24, on: 'vmbr0', gateway: true, changes: false }],
  })

const leftBehind = await readerFor({}).node.configuredGuests('alder')

const join: Situation = {
  ...common,
  ...onNewcomer(),
  input: { address: '192.0.2.3', fingerprint, password, clusterPassword: password },
  entry: { address: '192.0.2.1', port: 8006, fingerprint: 'AA' },
  cedar: null,
  'node.leftoverGuests': [],
}

testChecks('cluster-join', join, [
  ['there is no cluster', { 'cluster.membership': null }, 'join.no-cluster'],
  ['quorum is lost', { quorate: false }, 'join.no-quorum'],
  [
    'it only has quorum because the expected votes were lowered',
    { beech: { online: false }, cedar: { online: false }, quorate: true },
    'join.no-majority',
  ],
  ['the cluster refuses the password', refusing('192.0.2.1'), 'join.password-refused'],
  [
    'the cluster has a QDevice',
    { at: async () => readerFor({ ...newcomer, 'cluster.qdevice': { host: 'pi', state: 'Connected' } }) },
    'join.qdevice',
  ],
  ['the node refuses the password', refusing('192.0.2.3'), 'join.away'],
  ['the node asks for a second factor', refusing('192.0.2.3', '', SecondFactorNeeded), 'join.own-second-factor'],
  ['the cluster asks for one', refusing('192.0.2.1', '', SecondFactorNeeded), null],
  ['the node is in another cluster', onNewcomer(clusterOf({})), 'cluster.member'],
  ['it was removed from this one', onNewcomer(clusterOf({ name: 'alder', links: { 0: '192.0.2.1' } })), 'join.former'],
  ['its /etc/hosts has an old address', onNewcomer(hosts('192.0.2.99 cedar.lan Cedar')), 'join.hosts-foreign'],
  ['its /etc/hosts has the right address too', onNewcomer(hosts('192.0.2.3 cedar\n192.0.2.99 cedar')), null],
  [
    'it cannot resolve its name',
    refusing('192.0.2.3', "address lookup for 'cedar' did not find any IP address"),
    'join.hosts-unresolved',
  ],
  ['it runs corosync', onNewcomer({ 'node.service': 'running' }), 'join.corosync'],
  ['a member has its name', onNewcomer({ 'cluster.ownName': 'Beech' }), 'join.name-taken'],
  ['a former node of its name left guests', { 'node.leftoverGuests': ['web'] }, 'join.name-left'],
  ['it has guests', onNewcomer({ guest: { node: 'cedar' } }), 'join.guests'],
  ['it has guests under another node’s name', onNewcomer({ 'node.configuredElsewhere': leftBehind }), 'join.filed'],
  ['it has another major version', onNewcomer({ cedar: { version: '8.4.1' } }), 'join.version-major'],
  ['its clock is 60 s ahead', onNewcomer({ 'node.clockOffset': now + 60 }), null],
  ['its clock is 61 s behind', onNewcomer({ 'node.clockOffset': now - 61 }), 'join.clock'],
  ['it cannot reach the cluster', onNewcomer({ 'node.reaches': false }), 'join.reach-not'],
  ['the cluster cannot reach it', { 'node.reaches': false }, 'join.reach-not'],
  ['it is in another network', withAddress('198.51.100.3'), 'join.link-missing'],
  ['it has a member’s address', withAddress('192.0.2.2'), 'join.link-taken'],
])

testGuard('cluster-join', 'join-cedar', join, [
  ['the node is listed but offline', clusterOf({ online: false }), 'join.not-online'],
  ['it is listed without a certificate', clusterOf({ fingerprint: null }), 'join.no-certificate'],
  ['it is listed without quorum', clusterOf({}, false), 'join.no-quorum-yet'],
])

const withGuest = (change: Situation) =>
  onNewcomer({ guest: { ...stopped, node: 'cedar' }, 'guest.pool': 'family' }, change)

const bring = combine(join, withGuest({}), { input: { bring: true }, outputs: { volume: archive } })

const refusesDisks: Row = [
  'the cluster’s storage takes no VMs',
  { fast: { content: ['rootdir'] } },
  'bring.refused-qemu',
]
const nas = { storage: 'nas', place: 'nas', content: ['backup'], nodes: null, chained: false }

testChecks('cluster-join', bring, [
  refusesDisks,
  ['the cluster lacks the backup storage', { nas: null }, 'bring.no-storage'],
  ['its storage of that name is another one', { 'storage.settings': [{ ...nas, place: 'other' }] }, 'bring.no-storage'],
  [
    'it restricts the storage to other nodes',
    { 'storage.settings': [{ ...nas, nodes: ['alder'] }] },
    'bring.no-storage',
  ],
  ['it keeps no backups there', { nas: { content: ['images'] } }, 'bring.no-storage'],
  ['the cluster lacks the disks’ storage', { fast: null }, 'bring.missing'],
  ['a disk is excluded from backups', withGuest({ config: { scsi0: `${disk},backup=0` } }), 'bring.unsaved'],
  ['a disk is unused', withGuest({ config: { unused0: 'fast:vm-101-disk-1' } }), 'bring.unsaved'],
  ['a disk is missing', withGuest({ 'storage.findVolume': 'missing' }), 'bring.no-backup'],
  ['the guest is protected', withGuest({ config: { protection: '1' } }), 'bring.protected'],
  ['the guest is locked', withGuest({ guest: { lock: 'backup' } }), 'bring.locked'],
])

testGuard('cluster-join', 'remove-cedar-101', bring, [
  refusesDisks,
  ['the guest’s pool is removed', { 'cluster.pools': [] }, 'bring.pool-gone'],
  ['the node joins', { cedar: {} }, 'bring.joined'],
  [
    'the backup cannot be read',
    withGuest({ 'storage.backupConfig': ({ volid }) => (volid === archive ? null : vmConfig) }),
    'bring.unreadable',
  ],
  ['the backup is another guest’s', withGuest({ config: otherIdentity }), 'bring.unreadable'],
  ['the guest has run since the backup', withGuest({ 'guest.lastTask': task('qmstart') }), 'bring.newer'],
  [
    'its last task is the backup',
    withGuest({ 'guest.lastTask': task('vzdump', { startedAt: backup(19).takenAt }) }),
    null,
  ],
  ['the guest runs', withGuest({ guest: { status: 'running' } }), 'delete.changed'],
])

test('the user types the name of the node that joins', async () => {
  expect((await planIn('cluster-join', bring)).plan.confirm).toBe('cedar')
})

test('a node whose name only has a loopback address is warned about, with the line to add', async () => {
  const { plan } = await planIn('cluster-join', combine(join, onNewcomer(hosts('127.0.1.1 cedar\n# 192.0.2.3 cedar'))))
  expect(plan.checks.find(({ says }) => says.key === 'join.hosts-missing')).toMatchObject({
    level: 'warning',
    says: { params: { own: '192.0.2.3' } },
  })
})

test.each([
  ['https://pve.lan:8007/#v1:0:18', { address: 'pve.lan', port: '8007' }],
  ['https://[fd00::1]/', { address: 'fd00::1' }],
  ['192.0.2.3：8006', { address: '192.0.2.3', port: '8006' }],
  ['fd00::1', null],
  ['https://root@pve.lan', null],
])('the pasted address %s is read as %j', (text, parts) => {
  expect(splitNodeUrl(text)).toEqual(parts)
})
