import { editCorosync } from '../cluster/corosync-text.ts'
import { formerly } from '../rebuild/testing/situations.ts'
import { guestLeft, isTemplate, noGuest, noQuorum } from '../testing/rows.ts'
import { corosyncText, disk, file, managed, printed, stopped } from '../testing/samples.ts'
import { combine, readerFor, type Situation } from '../testing/situation.ts'
import { testWarnings } from '../testing/step-tables.ts'
import { testChecks, testGuard, testUndoGuard, type Row } from '../testing/tables.ts'

const failed = (input: object): Situation => ({ input: { ...input }, alder: { online: false } })

const alive: Row[] = [
  ['the node is online', { 'node.liveness': 'online' }, 'off.online'],
  ['the node is cut off but answers', { 'node.liveness': 'answers' }, 'off.answers'],
]
const returns: Row[] = [
  ['the node comes back', { 'node.liveness': 'online' }, 'off.back'],
  ['the node answers, though cut off', { 'node.liveness': 'answers' }, 'off.back-alone'],
]
const targetRows: Row[] = [
  noGuest,
  noQuorum,
  ['the target does not exist', { beech: null }, 'migrate.no-target'],
  ['the target is offline', { beech: { online: false } }, 'migrate.away'],
]
const takeOverRows: Row[] = [
  ...alive,
  ['the guest is on the target', { guest: { node: 'beech' } }, 'migrate.same'],
  ['HA manages the guest', { guest: managed('fence') }, 'elsewhere.ha'],
]

const savedConfig = (config: object) => formerly({ answers: { 'GET /nodes/{node}/config': config } })
const wake = { ...failed({ node: 'alder' }), ...savedConfig({ wakeonlan: 'mac=BC:24:11:00:00:01' }) }
testChecks('node-wake', wake, alive)
testWarnings('node-wake', wake, [
  ['the node had no MAC address', savedConfig({}), 'wake.no-saved-address'],
  ['its settings are not known', { 'node.savedSettings': null }, 'wake.address-unknown'],
])

const elsewhere: Situation = { ...failed({ vmid: 101, target: 'beech' }), files: [file(disk)] }
testChecks('guest-start-elsewhere', elsewhere, [
  ...targetRows,
  ...takeOverRows,
  isTemplate,
  ['the target lacks the disk', { files: [file('fast:vm-101-disk-1')] }, 'elsewhere.disks-gone'],
  ['the disk’s storage is inactive', { fast: { active: false } }, 'elsewhere.disks-gone'],
  ['a migration may have copied half the disk', { guest: { lock: 'migrate' } }, 'elsewhere.partial'],
])

testGuard('guest-start-elsewhere', 'move', elsewhere, [...returns, ...guestLeft])

testUndoGuard('guest-start-elsewhere', 'move', { ...elsewhere, atStep: { guest: { ...stopped, node: 'beech' } } }, [
  ['the guest is started', { guest: { status: 'running' } }, 'elsewhere.undo'],
])

testGuard('guest-start-elsewhere', 'start', { ...elsewhere, atStep: { guest: { node: 'beech' } } }, [
  ...returns,
  ...guestLeft,
])

testChecks('node-start-elsewhere', failed({ node: 'alder', guests: [{ vmid: 101, target: 'beech' }] }), [
  ...alive,
  ['the guest was stopped before', { guest: stopped }, 'elsewhere.none-ran'],
])

testChecks('guest-restore-elsewhere', failed({ vmid: 101, target: 'beech' }), [
  ...targetRows,
  ['there is no backup', { files: [] }, 'restore.none'],
])

const discard = combine(failed({ vmid: 101, by: 'beech' }), { guest: { ...stopped, template: true } })

testChecks('guest-discard', discard, [
  noGuest,
  noQuorum,
  ...takeOverRows,
  [
    'a linked clone needs it',
    { files: [file('nas:101/base-101-disk-0.qcow2/102/vm-102-disk-0.qcow2')] },
    'delete.needed',
  ],
])

testGuard('guest-discard', 'move', discard, [
  ...returns,
  ['quorum is unknown', { quorate: null }, 'delete.no-quorum'],
  ['the user has already moved the file', { guest: { node: 'beech' } }, null],
])

testGuard('guest-discard', 'destroy', { ...discard, atStep: { guest: { node: 'beech' } } }, [
  ['quorum is lost', { quorate: false }, 'delete.no-quorum'],
  ['quorum is unknown', { quorate: null }, 'delete.no-quorum'],
  ['quorum was lost after the last poll', { 'cluster.quorate': (_, options) => !options?.fresh }, 'delete.no-quorum'],
  ['the guest starts', { guest: { status: 'running' } }, 'delete.changed'],
  ['the guest moves', { guest: { node: 'cedar' } }, 'delete.changed'],
])

const minority: Situation = { ...failed({ node: 'beech' }), cedar: { online: false }, quorate: false }
const secondNode = (life: 'online' | 'answers'): Situation => ({
  'node.liveness': (node) => (node === 'cedar' ? life : 'silent'),
})

const noSide: Row = ['the remaining node does not answer', { 'node.partition': null }, 'expected.silent']

testChecks('cluster-expected', minority, [
  noSide,
  ['there is quorum', { quorate: true }, 'expected.quorate'],
  ['no node is missing', { alder: { online: true }, cedar: { online: true } }, 'expected.complete'],
  ['one of the missing nodes answers', secondNode('answers'), 'off.answers'],
])

testGuard('cluster-expected', 'expected', minority, [
  noSide,
  ...returns,
  ['one of the missing nodes answers', secondNode('answers'), 'off.back-alone'],
  ['the node sees another member', { cedar: { online: true }, 'node.liveness': 'silent' }, 'expected.changed'],
])

const mentions = {
  replications: ['101-0'],
  storages: [],
  backups: [],
  orphans: [],
  services: [],
  rules: [],
  groups: [],
}
const removal: Situation = { ...failed({ node: 'alder' }), 'node.references': mentions }
const noMember: Row = ['the node is no member', { alder: null }, 'remove.no-member']

testChecks('node-remove', removal, [
  noQuorum,
  noMember,
  ...alive,
  ['HA still has guests there', { 'node.references': { ...mentions, services: ['vm:101'] } }, 'remove.ha'],
])

testGuard('node-remove', 'replication-101-0', removal, returns)

testGuard('node-remove', 'remove', removal, returns)

const storageOn = (...nodes: string[]): Situation => ({
  'node.references': { ...mentions, storages: [{ id: 'tank', nodes }] },
})

testGuard('node-remove', 'storage-tank', { ...removal, ...storageOn('alder') }, [
  ['another node begins to use the storage', storageOn('alder', 'beech'), 'remove.list-changed'],
])

testGuard('node-remove', 'storage-tank', { ...removal, ...storageOn('alder', 'beech', 'cedar') }, [
  ['another node is taken off the list', storageOn('alder', 'beech'), 'remove.list-changed'],
  ['PVE lists the nodes in another order', storageOn('cedar', 'alder', 'beech'), null],
])

const ruleOn = (...nodes: string[]): Situation => ({
  'node.references': { ...mentions, rules: [{ id: 'near', nodes }] },
})

testGuard('node-remove', 'rule-near', { ...removal, ...ruleOn('alder:2', 'beech:1') }, [
  ...returns,
  ['a priority is changed', ruleOn('alder:2', 'beech:3'), 'remove.list-changed'],
])

const removalByMinority: Situation = { ...removal, cedar: { online: false }, quorate: true }

testChecks('node-remove', removalByMinority, [['another missing node answers', secondNode('answers'), 'off.answers']])

testGuard('node-remove', 'expected', { ...removalByMinority, atStep: { quorate: false } }, returns)

const directory: Situation = { input: { node: 'alder' }, alder: null }
const isMember: Row = ['the node is a member', { alder: { online: false } }, 'folder.member']

testChecks('node-folder-remove', directory, [
  noQuorum,
  isMember,
  ...alive,
  ['the members are unknown', { 'cluster.membership': null }, 'folder.member'],
  ['there is no directory', { 'node.runCommand': printed('there is no folder') }, 'folder.none'],
  ['nothing shows that there is one', { guest: null }, 'folder.unseen'],
])

testGuard('node-folder-remove', 'remove', directory, [isMember, ...returns])

const repair: Situation = {
  input: { node: 'cedar' },
  cedar: { online: false },
  'node.runCommand': printed(corosyncText),
}
const moved = { address: '192.0.2.9', prefix: 24, on: 'vmbr0', gateway: true, changes: false }

testChecks('corosync-repair', repair, [
  noQuorum,
  ['the node is no member', { cedar: null }, 'remove.no-member'],
  ['the node is online', { cedar: { online: true } }, 'off.online'],
  ['no other node is online', { alder: { online: false }, beech: { online: false } }, 'corosync-repair.nobody'],
  ['the file cannot be parsed', { 'node.runCommand': printed('totem {') }, 'corosync.unread'],
  ['the node has none of its links’ addresses', { 'node.addresses': [moved] }, 'corosync-repair.foreign'],
])

for (const step of ['shared', 'local'])
  testGuard('corosync-repair', step, repair, [['the node comes back', { cedar: { online: true } }, 'off.back']])

const repaired = editCorosync(corosyncText, (await readerFor({}).cluster.membership())?.members ?? []) ?? ''
testGuard('corosync-repair', 'restart', { ...repair, atStep: { 'node.runCommand': printed(repaired) } }, [
  [
    'only the other nodes have the new file',
    { 'node.runCommand': (_, node) => printed(node === 'cedar' ? corosyncText : repaired) },
    'corosync.changed',
  ],
  ['the node has the old file again', { 'node.runCommand': printed(corosyncText) }, 'corosync.changed'],
])
