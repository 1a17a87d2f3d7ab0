import { mkdtempSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, beforeAll, expect, test } from 'vitest'
import type { Simulator } from '@steward/testing/start-simulator'
import { openSimulator } from '../../testing/simulator.ts'
import { simulatorEnvironment, eventually, guestsOf, startSteward, type TestSteward } from '../../testing/steward.ts'

const params = { cluster: 'cluster' }
let simulator: Simulator
let steward: TestSteward

beforeAll(async () => {
  simulator = await openSimulator(['--scenario', 'home-lab'])
  const tokenFile = join(mkdtempSync(join(tmpdir(), 'steward-token-')), 'token')
  writeFileSync(tokenFile, simulator.readingToken)
  steward = await startSteward(simulatorEnvironment(simulator, tokenFile))
})
afterAll(async () => {
  await steward.end()
  await simulator.stop()
})

test('a template is marked with a number, also once its configuration has been read', async () => {
  const root = steward.browser()
  await root.signIn(params.cluster)
  const poller = steward.registry.get(params.cluster).sharedPoller()
  await eventually(() => {
    steward.clock.jump(5)
    const templates = [...(poller?.clusterState().guests.values() ?? [])].filter(({ template }) => template)
    return templates.length > 0 && templates.every(({ id }) => poller?.gathered().inputs.guestConfigs.read.has(id))
  }, 'the configuration')
  expect(JSON.stringify(await root.call('readWorld', { params })).match(/"template":[^,}]+/)?.[0]).toBe('"template":1')
})

test('only users who may see the whole cluster get a copy of it', async () => {
  const auditor = steward.browser()
  await auditor.signIn(params.cluster, 'auditor@pve')
  await eventually(async () => (await guestsOf(auditor, params.cluster)).length > 0, 'the first reading')
  const file = await auditor.call('readWorld', { params })
  expect(file).toMatchObject({ format: 'steward-world', pve: '9.3', world: { nodes: [{ name: 'node-1' }, {}, {}] } })
  // Omitted sections are named without PVE's error messages.
  expect(file.leftOut.map(({ part }) => part)).toContain('storage contents')

  for (const person of ['mia@pve', 'nobody@pve']) {
    const browser = steward.browser()
    await browser.signIn(params.cluster, person)
    expect((await browser.refusal('readWorld', { params })).code, person).toBe('pve-refused')
  }
  expect((await steward.browser().refusal('readWorld', { params })).code).toBe('signed-out')
})
