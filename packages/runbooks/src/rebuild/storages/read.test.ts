import { expect, test } from 'vitest'
import { password, printMounts } from '../../testing/samples.ts'
import { combine, readerFor, type Situation } from '../../testing/situation.ts'
import { planIn, plannedCalls } from '../../testing/tables.ts'
import {
  formerly,
  installed,
  localStorages,
  member,
  mounted,
  nas,
  node,
  onNewNode,
  singleNode,
  summaryIn,
  survivor,
  withAllStorages,
  withVolumes,
} from '../testing/situations.ts'

const onData = formerly({ config: { scsi0: survivor } })
const hasData = combine(withAllStorages, installed(mounted))
const shared = 'nas:101/vm-101-disk-0.qcow2'
const onShare = combine(formerly({ config: { scsi0: shared } }), {
  'GET /storage': [...localStorages, { ...nas, content: 'backup,images' }],
})

test.each<[string, Situation[], string]>([
  ['is not mounted yet', [singleNode, onData], 'disks unseen'],
  ['is open', [singleNode, onData, hasData, withVolumes(survivor)], 'disks'],
  ['a joining node cannot list', [member, onData, onNewNode(installed(mounted))], 'disks unseen'],
  ['a joining node lists with its disk', [member, onData, onNewNode(hasData, withVolumes(survivor))], 'disks'],
  ['a joining node finds empty', [member, onData, onNewNode(hasData)], 'waiting incomplete'],
  ['is empty, and marked as lost', [member, onData, onNewNode(hasData), { input: { lost: ['data'] } }], 'backup'],
  ['another member lists with its disk', [member, onShare, withVolumes(shared)], 'disks'],
  ['another member finds empty', [member, onShare], 'waiting incomplete'],
])('a guest on a storage that %s', async (_, situations, survival) => {
  const { guests, storages } = await summaryIn(...situations)
  const words = [
    ...guests.flatMap(({ way, hasUnseenDisks }) => (hasUnseenDisks ? [way, 'unseen'] : way)),
    ...storages.flatMap(({ state }) => (state === 'incomplete' ? state : [])),
  ]
  expect(words.join(' ')).toBe(survival)
})

const server = { storage: 'nas', type: 'pbs', server: 'pbs.lan', datastore: 'store', content: 'backup' }
const limited = { ...server, namespace: 'home/pve', username: 'pve@pbs!home', 'prune-backups': 'keep-all=1' }
const withServer = combine(singleNode, formerly({ answers: { 'GET /storage': [...localStorages, limited] } }))
const checksIn = async (...situations: Situation[]) =>
  (await planIn('node-rebuild', combine(...situations))).plan.checks.map(({ says }) => says.key)

test('a Backup Server returns with its namespace, account and retention', async () => {
  const calls = await plannedCalls('node-rebuild', combine(withServer, { input: { passwords: { nas: password } } }))
  expect(calls.find((call) => call.includes('type=pbs'))?.split(' ')).toEqual(
    expect.arrayContaining(['namespace=home/pve', 'username=pve@pbs!home', 'prune-backups=keep-all=1']),
  )
})

test.each([
  [limited, false],
  [server, true],
])('the plan warns of a Backup Server that was added by hand with another namespace', async (present, warns) => {
  const keys = await checksIn(withServer, { 'GET /storage': [...localStorages, present] })
  expect(keys.includes('rebuild.other-namespace')).toBe(warns)
})

async function withoutReport(former: Situation): Promise<Situation> {
  const saved = await readerFor(former).node.savedSettings(node)
  return { 'node.savedSettings': saved && { ...saved, withoutReport: { lastAt: 1 } } }
}

test.each([
  ['dir: data\n', 'boot'],
  ['dir: local\n', 'missing'],
])('a directory is only on the boot disk if the last report knew it: %j', async (file, state) => {
  const former = formerly({ files: { '/etc/pve/storage.cfg': file }, outputs: { 'findmnt --ascii': printMounts() } })
  const { storages } = await summaryIn(singleNode, await withoutReport(former))
  expect(storages.find(({ id }) => id === 'data')?.state).toBe(state)
})

test('without corosync.conf, the saved status shows that the node was a member', async () => {
  const status = ['alder', 'beech'].map((name) => ({ type: 'node', name }))
  const former = await withoutReport(formerly({ answers: { 'GET /cluster/status': status } }))
  expect(await checksIn(singleNode, former)).toContain('rebuild.was-member')
  expect(await checksIn(singleNode, await withoutReport(formerly()))).toContain('rebuild.old-report')
})
