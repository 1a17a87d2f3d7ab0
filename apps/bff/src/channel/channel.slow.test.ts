import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import SQLite from 'better-sqlite3'
import { afterEach, beforeEach, describe, expect, test } from 'vitest'
import { sshScriptPath, type ChannelNode } from '@steward/contracts'
import { eventually } from '../testing/steward.ts'
import { cluster, openWorld, params, type RunWorld } from '../changes/runs/testing/world.ts'
import { installScript } from './install.ts'

let world: RunWorld
beforeEach(async () => {
  world = await openWorld('stale-locks')
})
afterEach(() => world.end())

const at = (node: string) => ({ params: { cluster, node } })
const nodeOf = (reply: { nodes: ChannelNode[] }, name: string) =>
  reply.nodes.find((node) => node.node === name) ?? expect.fail(`no node ${name}`)
const portOf = (node: string) => world.simulator.nodes.find((candidate) => candidate.name === node)?.sshPort ?? 0

async function setUp(node: string, port = portOf(node)): Promise<ChannelNode> {
  const seen = nodeOf(await world.root.call('setUpChannel', { ...at(node), body: { host: '127.0.0.1', port } }), node)
  return seen
}
async function prove(node: string): Promise<ChannelNode> {
  const { seenHostKey } = await setUp(node)
  await world.root.call('confirmHostKey', { ...at(node), body: { fingerprint: seenHostKey ?? '' } })
  return nodeOf(await world.root.call('proveChannel', at(node)), node)
}

describe('setting it up', () => {
  test('shows the commands with a key that is generated once, and never returns the private key', async () => {
    const node = world.steward.browser()
    expect((await node.get(sshScriptPath)).status).toBe(404)
    const first = await world.root.call('readChannel', { params })
    expect(await node.get(sshScriptPath)).toEqual({ status: 200, text: installScript(first.publicKey) })
    // The test's browser is on loopback, which no node can reach.
    expect(first.installLine).toBeNull()
    expect(first.publicKey).toMatch(/^ssh-ed25519 [A-Za-z0-9+/=]+ steward$/)
    expect(first.install).toContain(first.publicKey)
    expect(first.nodes.map(({ node, state }) => [node, state])).toEqual([
      ['attic', 'off'],
      ['cellar', 'off'],
    ])
    await world.restart()
    await world.root.signIn(cluster)
    const again = await world.root.call('readChannel', { params })
    expect(again.publicKey).toBe(first.publicKey)
    expect(JSON.stringify(again)).not.toContain('PRIVATE KEY')
    expect(world.steward.log()).not.toContain('PRIVATE KEY')
    for (const file of readdirSync(world.steward.dataDir))
      expect(readFileSync(join(world.steward.dataDir, file), 'latin1'), file).not.toContain('PRIVATE KEY')
  })

  test('goes from showing and confirming the host key to verifying access, and audits every step', async () => {
    const shown = await setUp('attic')
    expect(shown).toMatchObject({ state: 'unconfirmed', hostKey: null, problem: null })
    expect((await world.root.refusal('proveChannel', at('attic'))).code).toBe('channel-unconfirmed')
    const wrong = { fingerprint: `SHA256:${'A'.repeat(43)}` }
    expect((await world.root.refusal('confirmHostKey', { ...at('attic'), body: wrong })).code).toBe('host-key-changed')
    const proven = await prove('attic')
    expect(proven.probes.filter((probe) => !probe.ok)).toEqual([])
    expect(proven).toMatchObject({ state: 'proven', hostKey: shown.seenHostKey, seenHostKey: null })
    expect(proven.provenAt).not.toBeNull()
    const actions = (await world.root.call('listAudit', { query: {} })).map((row) => `${row.action} ${row.outcome}`)
    expect(actions).toEqual(
      expect.arrayContaining(['channel-set-up done', 'channel-host-key done', 'channel-proof done']),
    )
    await world.root.call('removeChannel', at('attic'))
    expect(nodeOf(await world.root.call('readChannel', { params }), 'attic').state).toBe('off')
  })

  test('needs permission to change settings, an existing node and an allowed address', async () => {
    const auditor = world.steward.browser()
    await auditor.signIn(cluster, 'auditor@pve')
    expect((await auditor.refusal('readChannel', { params })).code).toBe('forbidden')
    const body = { host: '127.0.0.1', port: portOf('attic') }
    expect((await auditor.refusal('setUpChannel', { ...at('attic'), body })).code).toBe('forbidden')
    expect((await world.steward.browser().refusal('proveChannel', at('attic'))).code).toBe('signed-out')
    expect((await world.root.refusal('setUpChannel', { ...at('nowhere'), body })).code).toBe('not-found')
    // If the guard fails, this address still means this machine.
    const refused = { host: '0.0.0.0', port: 1 }
    expect((await world.root.refusal('setUpChannel', { ...at('attic'), body: refused })).code).toBe('address-refused')
    expect((await world.root.refusal('proveChannel', at('attic'))).code).toBe('channel-unknown')
  })

  test('reports an unreachable server, and does not count it as verified', async () => {
    expect((await setUp('attic', 1)).problem).toMatch(/^unreachable: /)
    await prove('attic')
    await world.simulator.event('node-power-off', { node: 'attic' })
    expect((await world.root.refusal('proveChannel', at('attic'))).code).toBe('channel-away')
    expect(nodeOf(await world.root.call('readChannel', { params }), 'attic')).toMatchObject({
      state: 'unproven',
      provenAt: null,
    })
  })

  test('a changed host key blocks everything until a user has confirmed it and access was verified again', async () => {
    await prove('attic')
    await world.simulator.event('ssh-host-key-renew', { node: 'attic' })
    expect((await world.root.refusal('proveChannel', at('attic'))).code).toBe('host-key-changed')
    const changed = nodeOf(await world.root.call('readChannel', { params }), 'attic')
    expect(changed.state).toBe('host-key-changed')
    expect(changed.seenHostKey).not.toBe(changed.hostKey)
    const body = { fingerprint: changed.seenHostKey ?? '' }
    const confirmed = nodeOf(await world.root.call('confirmHostKey', { ...at('attic'), body }), 'attic')
    expect(confirmed).toMatchObject({ state: 'unproven', hostKey: changed.seenHostKey })
  })
})

test('“why is it stuck?” names the process that holds the lock file, to users who may use the channel', async () => {
  const why = (browser = world.root) => browser.call('readStuck', { params: { cluster, vmid: '111' } })
  await world.simulator.event('guest-cleanup-wait', { vmid: 111, seconds: 3000 })
  expect(await why()).toMatchObject({ verdict: 'not-stuck' })
  await prove('cellar')
  expect(await why()).toMatchObject({
    verdict: 'held-by-process',
    params: { pid: 4711, command: 'qm' },
  })
  const lena = world.steward.browser()
  await lena.signIn(cluster, 'lena@pve')
  expect(await why(lena)).toMatchObject({ verdict: 'not-stuck' })
})

describe('a service that has stopped', () => {
  const input = { node: 'attic', service: 'pvedaemon' }

  test('is started by PVE’s own call if the node still accepts calls', async () => {
    await world.simulator.event('pvestatd-stop', { node: 'attic' })
    const { id, plan } = await world.start('node-start-service', { ...input, service: 'pvestatd' })
    expect(plan.steps[0]?.act).toMatchObject({ kind: 'pve', path: '/nodes/attic/services/pvestatd/start' })
    expect((await world.settled(id)).state).toBe('succeeded')
    const again = await world.plan('node-start-service', { ...input, service: 'pvestatd' })
    expect(again).toMatchObject({ blocked: true, checks: [{ id: 'state', says: { key: 'service.runs' } }] })
  })

  test('is started over the channel if it is the service that accepts calls, and its output is kept', async () => {
    await prove('attic')
    await world.simulator.event('pvedaemon-stop', { node: 'attic' })
    const { id, plan } = await world.start('node-start-service', input)
    expect(plan.steps[0]?.act).toMatchObject({ command: 'systemctl restart pvedaemon', by: 'ssh' })
    expect((await world.settled(id)).state).toBe('succeeded')
  })

  test('waits for a user if there is no channel, and notices the effect', async () => {
    await world.simulator.event('pvedaemon-stop', { node: 'attic' })
    const { id } = await world.start('node-start-service', input)
    await eventually(async () => (await world.read(id)).pausedFor === 'person', 'the run to wait for a person')
    await world.simulator.event('pvedaemon-start', { node: 'attic' })
    expect((await world.settled(id)).state).toBe('succeeded')
  })
})

describe('a run', () => {
  const input = { vmid: 108 }

  test('clears a container’s lock over verified SSH access, as planned, and audits the command', async () => {
    await prove('attic')
    const { id, plan } = await world.start('guest-clear-lock', input)
    const act = { kind: 'shell', node: 'attic', command: 'pct unlock 108', by: 'ssh' }
    expect(plan.steps[0]?.act).toEqual(act)
    const run = await world.settled(id)
    expect(run).toMatchObject({ state: 'succeeded', steps: [{ act }] })
    const sent = run.log.filter((line) => line.kind === 'call' || line.kind === 'answer').map((line) => line.text)
    expect(sent).toEqual(['SHELL attic pct unlock 108', '0'])
    const row = (await world.root.call('listAudit', { query: {} })).find(
      (entry) => entry.action === 'run-guest-clear-lock',
    )
    expect(row?.calls).toEqual([
      { method: 'SHELL', path: 'attic', parameters: { command: 'pct unlock 108' }, status: 0, result: '' },
    ])
  })

  test('unmounts a container over the channel', async () => {
    await prove('attic')
    expect((await world.run('guest-clear-lock', { vmid: 109 })).state).toBe('succeeded')
  })

  test('asks a user on a node without a channel, and for users other than root@pam', async () => {
    await prove('cellar')
    expect((await world.plan('guest-clear-lock', input)).steps[0]?.act).toMatchObject({ by: 'hand' })
    await prove('attic')
    const lena = world.steward.browser()
    await lena.signIn(cluster, 'lena@pve')
    const plan = await world.plan('guest-clear-lock', input, lena)
    expect(plan.steps[0]?.act).toMatchObject({ by: 'hand' })
  })

  test('uses the dispatcher of an earlier release, and plans a command that has changed as a manual step', async () => {
    await prove('attic')
    const database = new SQLite(join(world.steward.dataDir, 'steward.db'))
    database.exec("update channels set proven_digest = 'another'")
    database.exec(`update channels set command_versions = json_set(command_versions, '$."container-unmount"', 0)`)
    database.close()
    expect(nodeOf(await world.root.call('readChannel', { params }), 'attic').state).toBe('outdated')
    expect((await world.run('guest-clear-lock', input)).state).toBe('succeeded')
    const { id, plan } = await world.start('guest-clear-lock', { vmid: 109 })
    expect(plan.steps[0]?.act).toMatchObject({ by: 'hand', command: 'pct unmount 109' })
    await eventually(async () => (await world.read(id)).pausedFor === 'person', 'the run to wait for a person')
  })

  test('is planned as a manual step if the host key differs while planning', async () => {
    await prove('attic')
    await world.simulator.event('ssh-host-key-renew', { node: 'attic' })
    const { plan } = await world.start('guest-clear-lock', input)
    expect(plan.steps[0]?.act).toMatchObject({ by: 'hand', command: 'pct unlock 108' })
  })

  test('sends nothing and asks a user if the node shows another host key, and continues when the work is done', async () => {
    await world.end()
    world = await openWorld('maintenance')
    await prove('alder')
    await world.simulator.event('ssh-host-key-renew', { node: 'alder' })
    const { id, plan } = await world.start('node-maintenance', { node: 'alder', on: true })
    expect(plan.steps[0]?.act).toMatchObject({ by: 'ssh' })
    await eventually(async () => (await world.read(id)).pausedFor === 'person', 'the run to wait for a person')
    const run = await world.read(id)
    expect(run.steps[0]?.act).toMatchObject({
      by: 'hand',
      command: 'ha-manager crm-command node-maintenance enable alder',
    })
    await world.simulator.event('node-maintenance', { node: 'alder', on: true })
    expect((await world.settled(id)).state).toBe('succeeded')
  })

  test('ends with the node’s message if the node refuses the command, and changes nothing', async () => {
    await prove('attic')
    await world.simulator.event('guest-cleanup-wait', { vmid: 108, seconds: 3000 })
    const refused = await world.run('guest-clear-lock', input)
    expect(refused.state).toBe('failed')
    expect(refused.steps[0]?.words).toContain("can't lock file '/run/lock/lxc/pve-config-108.lock' - got timeout")
  })

  test('still asks a user if its plan was made before SSH access was verified', async () => {
    const { id } = await world.start('guest-clear-lock', input)
    await eventually(async () => (await world.read(id)).pausedFor === 'person', 'the run to wait for a person')
    await prove('attic')
    expect((await world.read(id)).steps[0]?.act).toMatchObject({ by: 'hand' })
    await world.simulator.event('guest-set', { vmid: 108, lock: null })
    expect((await world.settled(id)).state).toBe('succeeded')
  })
})
