import { mkdtempSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterEach, beforeEach, expect, test } from 'vitest'
import type { Simulator } from '@steward/testing/start-simulator'
import { openSimulator } from '../simulator.ts'
import {
  callAsRoot,
  simulatorEnvironment,
  eventually,
  guestsOf,
  startSteward,
  type TestBrowser,
  type TestSteward,
} from '../steward.ts'

let simulator: Simulator
/** An attacker's PVE at another address, which must never get a password. */
let foreign: Simulator
let steward: TestSteward
let root: TestBrowser
const params = { cluster: 'cluster' }

const addressOf = (of: Simulator, index = 0) => {
  const node = of.nodes[index]
  return { node: null, host: node?.host ?? '', port: node?.port ?? 0 }
}

beforeEach(async () => {
  simulator = await openSimulator(['--speed', '50'])
  foreign = await openSimulator(['--speed', '50', '--scenario', 'single-node'])
  const tokenFile = join(mkdtempSync(join(tmpdir(), 'steward-token-')), 'token')
  writeFileSync(tokenFile, simulator.readingToken)
  steward = await startSteward(simulatorEnvironment(simulator, tokenFile))
  root = steward.browser()
  await root.signIn('cluster')
  await eventually(async () => (await guestsOf(root, 'cluster')).length > 5, 'the first reading')
})
afterEach(async () => {
  await steward.end()
  await Promise.all([simulator.stop(), foreign.stop()])
})

test('the permission to change settings is not enough to send passwords elsewhere', async () => {
  const endpoints = [addressOf(foreign)]
  const attempt = (proof?: { password: string } | { code: string }) =>
    root.refusal('updateConnection', { params, body: { endpoints, ...(proof ? { proof } : {}) } })
  expect((await attempt()).code).toBe('proof-needed')
  expect((await attempt({ code: 'guessed' })).code).toBe('terminal-code-wrong')
  expect(['signed-out', 'sign-in-refused']).toContain((await attempt({ password: 'wrong' })).code)
  // The other machine did not even get the request for its realms.
  expect((await foreign.ask<{ total: number }>('/requests')).total).toBe(0)
  expect((await root.call('listConnections'))[0]?.endpoints[0]).toMatchObject({ port: simulator.nodes[0]?.port })
})

test('root at the old address may change it; everybody is signed out and informed at the next sign-in', async () => {
  const other = steward.browser()
  await other.signIn('cluster', 'lena@pve', 'steward-demo')
  const endpoints = [addressOf(simulator), addressOf(foreign)]
  await root.call('updateConnection', { params, body: { endpoints, proof: { password: 'steward-demo' } } })
  expect((await root.call('readSession')).session).toBeNull()
  const state = await other.call('readSession')
  expect(state.session).toBeNull()
  expect(state.clusters[0]?.news).toMatchObject({ what: 'moved', by: 'root@pam' })
})

test('a certificate that the cluster itself knows needs no further proof', async () => {
  const endpoints = [addressOf(simulator), addressOf(simulator, 1)]
  const changed = await root.call('updateConnection', { params, body: { endpoints } })
  expect(changed.endpoints[1]).toMatchObject({
    node: simulator.nodes[1]?.name,
    fingerprint: simulator.nodes[1]?.fingerprint,
    fingerprintFrom: 'cluster',
  })
  expect((await root.call('readSession')).session).not.toBeNull()
  // The other nodes report a renewed certificate, which is then replaced without a question.
  await simulator.event('certificate-renew', { node: simulator.nodes[1]?.name })
  await eventually(async () => {
    steward.clock.jump(11 * 60)
    const [connection] = await root.call('listConnections')
    return connection?.endpoints[1]?.fingerprint !== simulator.nodes[1]?.fingerprint
  }, 'the new certificate to be learnt')
})

test('two clusters cannot have the same name', async () => {
  await root.call('updateConnection', { params, body: { name: 'Home' } })
  const { host, port } = addressOf(foreign)
  const body = { host, port, trust: foreign.nodes[0]?.fingerprint ?? '', name: 'HOME' }
  expect(await root.refusal('createConnection', { body })).toMatchObject({
    code: 'bad-input',
    fields: { name: 'taken' },
  })
})

test('a session of root@pam can confirm a renewed certificate; other admins need a proof', async () => {
  const node = simulator.nodes[0]
  const body = { host: node?.host ?? '', port: node?.port ?? 0, fingerprint: foreign.nodes[0]?.fingerprint ?? '' }
  await callAsRoot(simulator, {
    method: 'PUT',
    path: '/access/acl',
    args: { path: '/', users: 'lena@pve', roles: 'Administrator' },
  })
  const lena = steward.browser()
  await lena.signIn('cluster', 'lena@pve')
  expect((await lena.refusal('repinEndpoint', { params, body })).code).toBe('proof-needed')
  await root.call('repinEndpoint', { params, body })
  expect((await root.call('readSession')).session).toBeNull()
})
