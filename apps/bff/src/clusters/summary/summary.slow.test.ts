import { mkdtempSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, beforeAll, expect, test } from 'vitest'
import type { Simulator } from '@steward/testing/start-simulator'
import { openDatabase } from '../../data/store/database.ts'
import { loadSecretCipher } from '../../data/store/secret-cipher.ts'
import { connectionStore } from '../../data/store/tables/connections.ts'
import { openSimulator } from '../../testing/simulator.ts'
import {
  type TestBrowser,
  simulatorEnvironment,
  eventually,
  startSteward,
  type TestSteward,
} from '../../testing/steward.ts'

const params = { cluster: 'cluster' }
let simulator: Simulator
let steward: TestSteward
let root: TestBrowser

beforeAll(async () => {
  simulator = await openSimulator(['--scenario', 'home-lab'])
  const dataDir = mkdtempSync(join(tmpdir(), 'steward-summary-'))
  const database = await openDatabase(dataDir)
  const store = connectionStore(database, loadSecretCipher(dataDir, null))
  const endpoints = simulator.nodes.map(({ host, port, fingerprint }) => ({
    node: null,
    host,
    port,
    fingerprint,
    from: 'person' as const,
  }))
  for (let at = 0; at < 50; at += 1) {
    const id = at === 0 ? 'cluster' : `other-${at}`
    await store.save({ id, name: id, createdAt: at, token: null, madeReader: false, endpoints, reading: 'sign-in' })
  }
  await database.destroy()
  writeFileSync(join(dataDir, 'token'), simulator.readingToken)
  steward = await startSteward(simulatorEnvironment(simulator, join(dataDir, 'token')), dataDir)
  root = steward.browser()
  await root.signIn('cluster')
})
afterAll(async () => {
  await steward.end()
  await simulator.stop()
})

const summary = () =>
  eventually(async () => {
    const reply = await root.call('readSummary', { params, query: {} })
    return reply.jobs !== null && reply.updates.packages > 0 && !reply.updates.isReading && reply
  }, 'updates and jobs to be read')

test('the summary names security fixes and the guests of each job', async () => {
  const { updates, jobs } = await summary()
  expect(updates).toMatchObject({ unchecked: 0, unknown: [] })
  expect(updates.security).toContain('openssl')
  expect(jobs?.flatMap(({ guests }) => guests)).toContain('101')
})

test('of fifty clusters, only the one with a sign-in shows more than its name', async () => {
  await summary()
  const [first, ...others] = await root.call('listClusterLines')
  expect(first?.state).toMatchObject({ nodes: { online: 3, all: 3 } })
  expect(others).toHaveLength(49)
  expect(others).toEqual(others.map(({ id }) => ({ id, name: id, state: null })))
  expect(await root.refusal('readSummary', { params: { cluster: 'other-1' }, query: {} })).toMatchObject({
    code: 'signed-out',
  })
  expect(await steward.browser().refusal('listClusterLines')).toMatchObject({ code: 'signed-out' })
})
