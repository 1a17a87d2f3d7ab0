import { createServer } from 'node:net'
import ssh2 from 'ssh2'
import { expect, onTestFinished, test } from 'vitest'
import { dispatcherArguments, type ShellCommand } from '@steward/runbooks'
import type { StoredSshAccess } from '../data/store/tables/ssh-access.ts'
import { listenOnFreePort } from '../testing/listen.ts'
import { currentVersions } from './command-versions.ts'
import { containerSwitches } from './container-switches.ts'
import { dispatcherDigest, refusedExitStatus } from './dispatcher.ts'
import { makeKeyPair } from './keys.ts'
import { createSshAccessService } from './service.ts'
import { fingerprintOf } from './ssh.ts'

const keys = makeKeyPair('test')
const hostKey = fingerprintOf(Buffer.from(keys.publicKey.split(' ')[1] ?? '', 'base64'))
const cluster = { record: { id: 'lab' }, anyPoller: () => null } as never
const admin = { user: 'root@pam', address: '' }
const status = { name: 'pvecm-status' } as const
const commands: ShellCommand[] = [status, { name: 'dispatcher-digest' }, { name: 'service-state', service: 'pveproxy' }]
const listed = commands.map((command) => dispatcherArguments(command).join(' '))

/** Verified access to an SSH server that runs nothing. It accepts the listed commands and what `allows` names. */
async function setUp({
  allows = '',
  digest = dispatcherDigest,
  versions = 'pvecm-status 1\npvecm-nodes 0\n',
  hangsUp = false,
  stored = {},
} = {}) {
  const received: string[] = []
  const hooks = { onCommand: () => {} }
  const sshd = new ssh2.Server({ hostKeys: [keys.privateKey] }, (client) => {
    client.on('error', () => {}).on('authentication', (context) => context.accept())
    if (allows === 'tcpip') client.on('tcpip', (_, reject) => reject())
    client.on('session', (open) => {
      const session = open()
      if (allows === 'pty') session.on('pty', (accept) => accept())
      session.on('exec', (accept, _, { command }) => {
        received.push(command)
        hooks.onCommand()
        const stream = accept()
        if (hangsUp) return void client.end()
        stream.write(command === 'command-versions' ? versions : digest)
        stream.exit([...listed, allows].includes(command) ? 0 : refusedExitStatus)
        stream.end()
      })
    })
  })
  const server = createServer({ noDelay: true }, (socket) => sshd.injectSocket(socket))
  onTestFinished(() => void server.close())
  const address = { host: '127.0.0.1', port: await listenOnFreePort(server), user: 'root' }
  const proof = {
    hostKey,
    seenHostKey: null,
    provenAt: 1,
    provenDigest: dispatcherDigest,
    commandVersions: currentVersions,
    probes: [],
    problem: null,
  }
  let rows: StoredSshAccess[] = [{ cluster: 'lab', node: 'ash', ...address, ...proof, ...stored }]
  const store = {
    key: async () => keys,
    list: async () => rows,
    save: async (row: StoredSshAccess) => (rows = [row]),
    remove: async () => (rows = []),
  }
  const service = createSshAccessService({ clock: { now: () => 0 }, audit: { append() {} }, store } as never)
  return { service, store, received, hooks }
}

test.each([
  [{}, []],
  [{ digest: 'other' }, ['dispatcher']],
  [{ versions: '' }, ['command-versions']],
  [{ allows: 'id' }, ['id']],
  [{ allows: 'pty' }, ['terminal']],
  [{ allows: 'tcpip' }, ['port-forwarding']],
])('a server with %j fails the probes %j, and is used only if none fails', async (server, failed) => {
  const { service } = await setUp(server)
  const { nodes } = await service.prove(cluster, 'ash', admin)
  expect(nodes[0]?.probes.flatMap(({ ok, what }) => (ok ? [] : [what]))).toEqual(failed)
  expect((await service.provenNodes('lab')).has('ash')).toBe(failed.length === 0)
  expect(await service.provenNodes('other')).toEqual(new Map())
})

test.each([
  [{ digest: 'earlier' }, 'outdated'],
  [{ digest: 'earlier', allows: 'id' }, 'not-proven'],
  [{ digest: 'edited' }, 'not-proven'],
  [{}, 'proven'],
])('outdated access that is tested against %j is %s', async (server, state) => {
  const { service } = await setUp({ ...server, stored: { provenDigest: 'earlier' } })
  expect((await service.prove(cluster, 'ash', admin)).nodes[0]?.state).toBe(state)
  expect((await service.provenNodes('lab')).has('ash')).toBe(state !== 'not-proven')
})

test.each([{ provenAt: null }, { seenHostKey: 'other' }, { hostKey: 'other' }, { cluster: 'other' }, { node: 'elm' }])(
  'no command is sent over access with %j',
  async (stored) => {
    const { service, received } = await setUp({ stored })
    expect(await service.send('lab', 'ash', status)).toMatchObject({ kind: 'by-hand' })
    expect(received).toEqual([])
  },
)

test('a test stores the versions that the node reports, and a command with another one is not sent', async () => {
  const { service, received } = await setUp()
  await service.prove(cluster, 'ash', admin)
  received.length = 0
  expect(await service.ask('lab', 'ash', { name: 'pvecm-nodes' })).toBeNull()
  expect(await service.send('lab', 'ash', { name: 'qdevice-remove' })).toMatchObject({ kind: 'by-hand' })
  await service.ask('lab', 'ash', status)
  expect(received).toEqual(['pvecm status'])
})

test.each([
  ['updates', 'guest-updates-state'],
  ['inspection', 'guest-inspection-attachments'],
  ['tests', 'guest-tests-run'],
  ['applications', 'guest-applications-restart'],
] as const)(
  'the switch for %s promises nothing while %s is outdated, but can still be shown',
  async (kind, outdated) => {
    const commandVersions = { ...currentVersions, [outdated]: 0 }
    const { service } = await setUp({ stored: { provenDigest: 'earlier', commandVersions } })
    const unanswered = []
    for (const [name, { query }] of Object.entries(containerSwitches))
      if ((await service.ask('lab', 'ash', query)) === null) unanswered.push(name)
    expect(unanswered).toEqual([kind])
    expect(await service.isSwitchOn('lab', 'ash', kind)).toBe(false)
  },
)

test('an armed network rollback can be read, confirmed and triggered with a dispatcher of any version', async () => {
  const { service, received } = await setUp({ stored: { provenDigest: 'earlier', commandVersions: {} } })
  const digest = 'a'.repeat(64)
  await service.send('lab', 'ash', { name: 'interfaces-hold', digest, seconds: 90 })
  await service.ask('lab', 'ash', { name: 'interfaces-held' })
  for (const name of ['interfaces-keep', 'interfaces-return'] as const)
    await service.send('lab', 'ash', { name, digest })
  expect(received).toEqual(['interfaces held', `interfaces keep ${digest}`, `interfaces return ${digest}`])
})

test('after a lost connection, a command is not repeated and its outcome is unknown', async () => {
  const { service, received } = await setUp({ hangsUp: true })
  expect(await service.send('lab', 'ash', status)).toMatchObject({ kind: 'doubt' })
  expect(received).toHaveLength(1)
})

test('a command that writes cannot be sent as a read', async () => {
  const { service } = await setUp()
  await expect(service.ask('lab', 'ash', { name: 'service-restart', service: 'pveproxy' })).rejects.toThrow('read-only')
})

test.each([
  ['a verification', false],
  ['a command that fails', true],
])('access that is removed during %s stays removed', async (_, hangsUp) => {
  const { service, store, hooks } = await setUp({ hangsUp })
  hooks.onCommand = () => void service.forgetNode('lab', 'ash')
  await (hangsUp ? service.send('lab', 'ash', status) : service.prove(cluster, 'ash', admin))
  expect(await store.list()).toEqual([])
})

test.each([{ host: 'localhost' }, { port: 1 }, { hostKey: 'other' }])(
  'a verification does not count for access that got %j meanwhile',
  async (change) => {
    const { service, store, hooks } = await setUp({ stored: { provenAt: null } })
    const changed = { ...(await store.list())[0]!, ...change }
    hooks.onCommand = () => void store.save(changed)
    await service.prove(cluster, 'ash', admin)
    expect(await store.list()).toEqual([changed])
  },
)
