import type { MembershipNow } from '../pve-reader.ts'
import type { Situation } from '../testing/situation.ts'
import { testChecks, testGuard, type Row } from '../testing/tables.ts'

const membership: MembershipNow = { name: 'other', version: 1, quorate: true, members: [] }
const create: Situation = { input: { name: 'home', link0: '192.0.2.1' }, 'cluster.membership': null }
const isMember: Row = ['the node is in a cluster', { 'cluster.membership': membership }, 'cluster.member']

testChecks('cluster-create', create, [
  isMember,
  ['the node is unknown', { 'cluster.ownName': null }, 'cluster.no-node'],
  ['the node lacks the address', { input: { link0: '192.0.2.9' } }, 'cluster.link-missing'],
  ['both links are the same', { input: { link1: '192.0.2.1' } }, 'cluster.link-twice'],
])

testGuard('cluster-create', 'create', create, [isMember])

const setUp: Situation = { input: { address: '192.0.2.9' }, cedar: null }
const withQdevice: Situation = { 'cluster.qdevice': { host: '192.0.2.9', state: 'Connected' } }
const incomplete: Row[] = [
  ['quorum is lost', { quorate: false }, 'qdevice.no-quorum'],
  ['a node is offline', { beech: { online: false } }, 'qdevice.offline'],
]

testChecks('qdevice-setup', setUp, [
  ...incomplete,
  ['there is no cluster', { 'cluster.membership': null }, 'join.no-cluster'],
  ['there is a QDevice', withQdevice, 'qdevice.there'],
  ['there are three nodes', { cedar: {} }, 'qdevice.odd'],
  ['the address is a member’s', { input: { address: '192.0.2.2' } }, 'qdevice.inside'],
])

testGuard('qdevice-setup', 'setup', setUp, incomplete)

testChecks('qdevice-remove', withQdevice, [
  ...incomplete,
  ['there is none', { 'cluster.qdevice': null }, 'qdevice.none'],
])

testGuard('qdevice-remove', 'remove', withQdevice, incomplete)
