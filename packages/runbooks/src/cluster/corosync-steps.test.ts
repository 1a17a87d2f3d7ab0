import { testGuard } from '../testing/tables.ts'
import { testPermissions, testWrite } from '../testing/writes.ts'
import { testSteps, testVerify, testWarnings } from '../testing/step-tables.ts'
import { readerFor, type Situation } from '../testing/situation.ts'
import { corosyncText, nodeNames, printed } from '../testing/samples.ts'
import { editCorosync, type LinkedMember } from './corosync-text.ts'

const members = nodeNames.map((name, at) => ({ name, votes: 1, links: { 0: `192.0.2.${at + 1}` } }))
const withCedar = (changes: Partial<LinkedMember>) =>
  members.map((member) => (member.name === 'cedar' ? { ...member, ...changes } : member))
const textOf = (version: number, list: LinkedMember[] = members) => editCorosync(corosyncText, list, version) ?? ''
const running = (version: number, list: LinkedMember[] = members): Situation => ({
  'cluster.membership': {
    name: 'home',
    version,
    quorate: true,
    members: list.map((member) => ({ ...member, online: true, address: null, fingerprint: null })),
  },
})
/** The cluster's file is `shared`, and each node's own has the node's name. */
const files = (texts: Record<string, string> = {}): Situation => ({
  'node.runCommand': (command, node = 'alder') => {
    const name = 'local' in command && command.local ? node : 'shared'
    return { node, status: 0, output: texts[name] ?? corosyncText, digest: digestOf(name) }
  },
})
const digestOf = (name: string) => String(['shared', ...nodeNames].indexOf(name)).repeat(64)
const replaceShared = (text: string) => `alder: corosync-replace ${digestOf('shared')} ${text}`
const replaceLocal = (node: string, text: string) => `${node}: corosync-replace-local ${digestOf(node)} ${text}`
const onlyOn = (node: string, situation: Situation): Situation => ({
  at: async (target) => readerFor('node' in target && target.node === node ? situation : {}),
})
const cedarOff: Situation = { cedar: { online: false } }

const revoted = withCedar({ votes: 2 })
const edit: Situation = { input: { members: revoted }, ...files({ shared: textOf(5) }) }
testWrite('corosync-edit', 'write', edit, {
  sends: replaceShared(textOf(6, revoted)),
  done: running(6, revoted),
  notDone: { 'the version is the old one': running(5, revoted), 'another edit has the version': running(6) },
})
testGuard('corosync-edit', 'write', edit, [
  ['only the node that writes loses quorum', { 'cluster.quorate': (node) => node !== 'alder' }, 'check.quorum-lost'],
])
testVerify('corosync-edit', 'heard', edit, [
  ['all stay online', {}, 'succeeds'],
  ['a member drops out', cedarOff, 'fails'],
])

const moved = withCedar({ links: { 0: 'cedar.example' } })
const move: Situation = { input: { members: moved }, ...files() }
const restarts = 'restart-alder restart-beech restart-cedar quorate'
testSteps('corosync-edit', move, [
  ['an address changes', {}, `write copied stop-cedar ${restarts}`],
  [
    'the first node moves',
    {
      input: {
        members: members.map((member) =>
          member.name === 'alder' ? { ...member, links: { 0: 'alder.example' } } : member,
        ),
      },
    },
    'write copied stop-alder restart-beech restart-cedar restart-alder quorate',
  ],
  ['its node is cut off', { ...cedarOff, 'node.liveness': 'online' }, `write write-cedar copied ${restarts}`],
])
testWrite(
  'corosync-edit',
  'stop-cedar',
  { ...move, 'node.service': 'running' },
  {
    sends: 'POST /nodes/cedar/services/corosync/stop',
    done: { 'node.service': 'stopped' },
    notDone: { 'the node does not answer': { 'node.service': 'unknown' } },
  },
)
const copied = textOf(4, moved)
testWrite('corosync-edit', 'copied', move, {
  sends: null,
  done: files({ alder: copied, beech: copied, cedar: copied }),
  notDone: { 'the last node has the old file': files({ shared: copied, alder: copied, beech: copied }) },
})
testWarnings('corosync-edit', move, [['HA cannot be read', { 'safety.ha': null }, 'corosync.ha-unknown']])

const direct: Situation = { input: { members }, quorate: false, ...cedarOff, ...files() }
testSteps('corosync-edit', direct, [
  ['quorum is lost', {}, 'write-alder write-beech restart-alder restart-beech quorate share'],
  [
    'one node also lacks SSH access',
    { 'node.runCommand': (_, node) => (node === 'beech' ? null : printed(corosyncText)) },
    'write quorate share',
  ],
])
// The new version must exceed that of every file and every running corosync.
for (const newest of [files({ shared: textOf(7) }), files({ beech: textOf(7) }), onlyOn('beech', running(7))])
  testWrite(
    'corosync-edit',
    'write-beech',
    { ...direct, ...newest },
    {
      sends: replaceLocal('beech', textOf(8)),
      done: files({ beech: textOf(8) }),
    },
  )
testWrite('corosync-edit', 'restart-beech', direct, {
  sends: 'beech: service-restart corosync',
  done: onlyOn('beech', running(4)),
  notDone: { 'only another node has restarted': onlyOn('alder', running(4)) },
})
testWrite('corosync-edit', 'quorate', direct, {
  sends: null,
  done: { quorate: true },
  notDone: { 'a node stays away': { beech: { online: false } } },
})
testWrite('corosync-edit', 'share', direct, { sends: replaceShared(textOf(4)), done: { 'cluster.sharedVersion': 4 } })

const repair: Situation = { input: { node: 'cedar' }, ...cedarOff, ...files() }
testSteps('corosync-repair', repair, [
  ['both files can be read', {}, 'shared local restart'],
  ['only the broken node answers', { 'node.runCommand': { ...printed(corosyncText), node: 'cedar' } }, 'copy'],
])
testWrite('corosync-repair', 'shared', repair, { sends: replaceShared(textOf(4)), done: files({ shared: textOf(4) }) })
testWrite('corosync-repair', 'local', repair, {
  sends: replaceLocal('cedar', textOf(4)),
  done: files({ cedar: textOf(4) }),
})
testWrite('corosync-repair', 'restart', repair, {
  sends: 'cedar: service-restart corosync',
  done: { cedar: { online: true } },
  notDone: { 'only a side without quorum sees it': { quorate: false } },
})

const qdevice = (state = 'Connected'): Situation => ({ 'cluster.qdevice': { host: '192.0.2.9', state } })
const setUp: Situation = { input: { address: '192.0.2.9' }, cedar: null }
testWrite('qdevice-setup', 'setup', setUp, {
  sends: 'alder: qdevice-setup 192.0.2.9',
  done: qdevice(),
  notDone: {
    'only one node has the vote': onlyOn('alder', qdevice()),
    'it is not connected': qdevice('Connect failed'),
  },
})
testWrite('qdevice-remove', 'remove', qdevice(), {
  sends: 'alder: qdevice-remove',
  done: { 'cluster.qdevice': null, ...running(4) },
  notDone: { 'only its service has stopped': running(3), 'the last node still has it': onlyOn('cedar', qdevice()) },
})
testPermissions('qdevice-setup', setUp, ['Sys.Modify /'])
testPermissions('qdevice-remove', qdevice(), ['Sys.Modify /'])

testWarnings('corosync-repair', repair, [
  ['the node’s addresses are not known', { 'node.addresses': [] }, 'corosync-repair.address-unknown'],
])
