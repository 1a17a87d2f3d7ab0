import { expect, test } from 'vitest'
import { editCorosync, type LinkedMember } from './corosync-text.ts'
import { noQuorum } from '../testing/rows.ts'
import { corosyncText, nodeNames, printed } from '../testing/samples.ts'
import type { Situation } from '../testing/situation.ts'
import { planIn, testChecks, testGuard, type Row } from '../testing/tables.ts'

const members = nodeNames.map((name, at) => ({ name, votes: 1, links: { 0: `192.0.2.${at + 1}` } }))

const editCedar = (changes: Partial<LinkedMember>): Situation => ({
  input: { members: members.map((member) => (member.name === 'cedar' ? { ...member, ...changes } : member)) },
})

const edit: Situation = { ...editCedar({ votes: 2 }), 'node.runCommand': printed(corosyncText) }
const fileEdited: Row = [
  'the file is edited',
  { 'node.runCommand': printed(`${corosyncText}# edited`) },
  'corosync.changed',
]

testChecks('corosync-edit', edit, [
  ['there is no cluster', { 'cluster.membership': null }, 'corosync.single'],
  ['a member is left out', { input: { members: members.slice(1) } }, 'corosync.members'],
  ['a member is renamed', editCedar({ name: 'elm' }), 'corosync.members'],
  ['nothing would change', editCedar({}), 'corosync.same'],
  ['three of four votes would be online', { beech: { online: false } }, null],
  ['two of four votes would be online', { cedar: { online: false } }, 'corosync.votes-lost'],
  ['two members would share an address', editCedar({ links: { 0: '192.0.2.1' } }), 'corosync.twice'],
  ['a member would lose link 0', editCedar({ links: { 1: '192.0.2.3' } }), 'corosync.bare'],
  ['a member lacks its new address', editCedar({ links: { 0: '192.0.2.9' } }), 'corosync.foreign'],
  ['the file cannot be parsed', { 'node.runCommand': printed('totem {') }, 'corosync.unread'],
])

testChecks('corosync-edit', { ...edit, ...editCedar({ links: { 0: 'cedar.example' } }) }, [
  ['a restart would trip a watchdog', { 'safety.ha': { resources: [], watched: ['beech'] } }, 'corosync.ha-resets'],
])

testGuard('corosync-edit', 'write', edit, [
  noQuorum,
  fileEdited,
  ['quorum is unknown', { quorate: null }, 'check.quorum-lost'],
  ['the file cannot be read', { 'node.runCommand': null }, 'corosync.changed'],
])

const withoutQuorum: Situation = { ...edit, ...editCedar({}), quorate: false, cedar: { online: false } }
const written: Situation = { 'node.runCommand': printed(editCorosync(corosyncText, members) ?? '') }

testChecks('corosync-edit', withoutQuorum, [
  ['votes would change without quorum', editCedar({ votes: 0 }), 'corosync-alone.votes'],
  [
    'a link would be added without quorum',
    editCedar({ links: { 0: '192.0.2.3', 1: '198.51.100.3' } }),
    'corosync-alone.links',
  ],
  ['only a minority can be reached', { beech: { online: false } }, 'corosync-alone.few'],
])

testChecks('corosync-edit', { ...withoutQuorum, cedar: null, input: { members: members.slice(0, 2) } }, [
  ['only half of the votes can be reached', { beech: { online: false } }, 'corosync-alone.few'],
])

const quorumReturns: Row = ['quorum returns', { quorate: true }, 'corosync-alone.back-late']
testGuard('corosync-edit', 'write-alder', withoutQuorum, [['quorum returns', { quorate: true }, 'corosync-alone.back']])

testGuard('corosync-edit', 'write-beech', withoutQuorum, [quorumReturns])

testGuard('corosync-edit', 'restart-alder', { ...withoutQuorum, atStep: written }, [quorumReturns, fileEdited])

testGuard('corosync-edit', 'share', { ...withoutQuorum, atStep: { quorate: true } }, [noQuorum])

test('an edit needs an administrator, who types the file’s name', async () => {
  const { confirm, needs } = (await planIn('corosync-edit', edit)).plan
  expect(confirm).toBe('corosync.conf')
  expect(needs).toContainEqual({ path: '/', privilege: 'Sys.Modify' })
})

testGuard('corosync-edit', 'write', { ...edit, ...editCedar({ links: { 0: 'cedar.example' } }) }, [
  ['HA arms a watchdog', { 'safety.ha': { resources: [], watched: ['beech'] } }, 'corosync.ha-resets'],
])
