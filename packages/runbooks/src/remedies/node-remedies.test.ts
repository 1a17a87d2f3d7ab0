import { expect, test } from 'vitest'
import { noQuorum } from '../testing/rows.ts'
import { nic, stopped } from '../testing/samples.ts'
import type { Situation } from '../testing/situation.ts'
import { testCalls, testSteps, testVerify, testWarnings } from '../testing/step-tables.ts'
import { testChecks } from '../testing/tables.ts'
import { testWrite } from '../testing/writes.ts'
import { networkInterfaceUp } from './interface-up.ts'
import { networkOffloadingOff } from './offloading.ts'

const [user, token] = ['monitor@pve', 'monitor@pve!read']
const journalReaders = (...holders: string[]): Situation => ({
  'GET /access/permissions': ({ userid, path }) => ({ [path]: holders.includes(userid) ? { 'Sys.Syslog': 0 } : {} }),
})
const acl = (byPath: Record<string, string[]>): Situation => ({
  'GET /access/acl': Object.entries(byPath).flatMap(([path, holders]) =>
    holders.map((ugid) => ({ path, ugid, roleid: 'PVEAuditor' })),
  ),
})
const account: Situation = {
  input: {},
  'cluster.readingToken': token,
  ...journalReaders(),
  ...acl({ '/': [user, token] }),
}

testChecks('journal-access', account, [
  noQuorum,
  ['there is no token', { 'cluster.readingToken': null }, 'journal-access.no-token'],
  ['it has the permission', journalReaders(user, token), 'journal-access.already'],
  ['the user would lose the roles of a group', acl({ '/': ['@monitors', token] }), 'journal-access.indirect'],
  [
    'the role grants more',
    { 'GET /access/roles': [{ roleid: 'StewardSysSyslog', privs: 'Sys.Syslog,Sys.Modify' }] },
    'journal-access.other-role',
  ],
])
testSteps('journal-access', account, [
  ['the token is privilege-separated', {}, `role ${user} / ${token} / readable`],
  ['it is not', acl({ '/': [user] }), `role ${user} / readable`],
  ['its user has the permission', journalReaders(user), `role ${token} / readable`],
  ['a deeper entry applies', acl({ '/': [user, token], '/nodes': [token] }), `role ${user} / ${token} /nodes readable`],
  [
    'the role exists',
    { 'GET /access/roles': [{ roleid: 'StewardSysSyslog', privs: 'Sys.Syslog' }] },
    `${user} / ${token} / readable`,
  ],
])
testVerify('journal-access', 'readable', account, [
  ['the token is still refused', {}, 'fails'],
  ['it has the permission', journalReaders(user, token), 'succeeds'],
])

const network = (active: number): Situation => ({
  'node.network': {
    interfaces: [nic('eno1', 'eth', { exists: 1 }), nic('vmbr1', 'bridge', { active })],
    changes: null,
    address: null,
    guests: {},
  },
})

testChecks('network-offloading-off', { input: { node: 'alder', card: 'eno1' }, ...network(1) }, [
  ['the node has no such card', { input: { card: 'eno2' } }, 'offloading.no-card'],
  ['it is a bridge', { input: { card: 'vmbr1' } }, 'offloading.no-card'],
])
test.each(['eno1;reboot', '../cron', '-a', 'eno1\n', '$(id)'])('%j is not taken as an interface', (name) => {
  for (const { input } of [networkOffloadingOff, networkInterfaceUp])
    expect(input.safeParse({ node: 'alder', card: name, name }).success).toBe(false)
})

const down: Situation = { input: { node: 'alder', name: 'vmbr1' }, ...network(0) }
testChecks('network-interface-up', down, [['it does not exist', { input: { name: 'vmbr2' } }, 'interface-up.missing']])
testWrite('network-interface-up', 'up', down, {
  sends: 'alder: ifup vmbr1; touch -m /etc/network/interfaces',
  done: network(1),
})

const delay = (seconds: number): Situation => ({
  'GET /nodes/{node}/config': { 'startall-onboot-delay': String(seconds) },
})
const late: Situation = {
  input: { node: 'alder', vmids: [102, 101] },
  guest: stopped,
  other: stopped,
  'GET /nodes/{node}/config': {},
}
testSteps('node-start-delay', late, [
  ['both guests are off', {}, 'delay start-102 start-101'],
  ['one has moved', { other: { node: 'beech' } }, 'delay start-101'],
])
testWrite('node-start-delay', 'delay', late, {
  sends: 'PUT /nodes/alder/config startall-onboot-delay=120',
  done: delay(120),
  undo: 'PUT /nodes/alder/config delete=startall-onboot-delay',
})
testCalls('node-start-delay', late, [
  [
    'the delay is nearly the longest',
    { ...delay(240), input: { vmids: [] } },
    ['PUT /nodes/alder/config startall-onboot-delay=300'],
  ],
])
testWarnings('node-start-delay', late, [['the delay cannot grow', delay(300), 'start-delay.longest']])

testWrite(
  'backup-tmpdir',
  'tmpdir',
  { input: { node: 'alder' }, 'GET /nodes/{node}/vzdump/defaults': { tmpdir: '/mnt/nas' } },
  {
    sends: String.raw`alder: sed -i '/^tmpdir:/d' /etc/vzdump.conf; printf %b '\ntmpdir: /var/tmp\n' >> /etc/vzdump.conf`,
    done: { 'GET /nodes/{node}/vzdump/defaults': { tmpdir: '/var/tmp' } },
  },
)

const acme: Situation = {
  input: { node: 'alder', file: 'pveproxy-ssl.pem' },
  'GET /nodes/{node}/certificates/info': [{ filename: 'pveproxy-ssl.pem', notafter: 100 }],
  'GET /nodes/{node}/config': { acmedomain0: 'alder.example.org' },
}
const done = { 'GET /nodes/{node}/certificates/info': [{ filename: 'pveproxy-ssl.pem', notafter: 200 }] }
testChecks('certificate-renew', acme, [
  noQuorum,
  ['the file is gone', { 'GET /nodes/{node}/certificates/info': [] }, 'renew.missing'],
])
testWrite('certificate-renew', 'renew', acme, { sends: 'PUT /nodes/alder/certificates/acme/certificate', done })
testWrite(
  'certificate-renew',
  'renew',
  { ...acme, 'GET /nodes/{node}/config': { acme: 'account=default' } },
  { sends: '', done },
)

const directory = (settings: Record<string, string>): Situation => ({
  input: { node: 'alder', storage: 'usb' },
  storageConfigs: [{ id: 'usb', settings: { type: 'dir', path: '/mnt/usb/pve', ...settings }, key: null }],
  'storage.whyInactive': 'not mounted',
})
testChecks('storage-mount', directory({ is_mountpoint: 'yes' }), [
  ['it is a plain directory', directory({ is_mountpoint: '0' }), 'storage-mount.no-mount-point'],
])
testWrite('storage-mount', 'mount', directory({ is_mountpoint: '/mnt/usb' }), {
  sends: 'alder: mount /mnt/usb || systemctl start /mnt/usb',
  done: { 'storage.whyInactive': null },
})
