import { mkdtempSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, onTestFinished, test } from 'vitest'
import { openDatabase } from '../../data/store/database.ts'
import { loadSecretCipher } from '../../data/store/secret-cipher.ts'
import { connectionStore } from '../../data/store/tables/connections.ts'
import { openSimulator } from '../simulator.ts'
import { simulatorEnvironment, eventually, guestsOf, startSteward } from '../steward.ts'

test('beyond 50 clusters, none is added, and the connected ones work with a warning', async () => {
  const simulator = await openSimulator([])
  onTestFinished(() => simulator.stop())
  const dataDir = mkdtempSync(join(tmpdir(), 'steward-limits-'))
  const seal = loadSecretCipher(dataDir, null)
  const database = await openDatabase(dataDir)
  const tokenFile = join(dataDir, 'token')
  writeFileSync(tokenFile, simulator.readingToken)
  const [node] = simulator.nodes
  if (!node) throw new Error('no node')
  const { host, port, fingerprint } = node
  const endpoints = [{ node: null, host, port, fingerprint, from: 'person' as const }]
  // Without a token, these read nothing while no user is signed in.
  for (const id of ['cluster', ...Array.from({ length: 50 }, (_, index) => `other-${index}`)]) {
    const createdAt = id === 'cluster' ? 0 : 1
    const record = { id, name: id, createdAt, token: null, madeReader: false, endpoints }
    await connectionStore(database, seal).save({ ...record, reading: 'sign-in' })
  }
  await database.destroy()
  const steward = await startSteward(simulatorEnvironment(simulator, tokenFile), dataDir)
  onTestFinished(() => steward.end())
  const root = steward.browser()
  await root.call('signIn', { body: { cluster: 'cluster', username: 'root', realm: 'pam', password: 'steward-demo' } })

  const warning = await eventually(async () => {
    const { rows } = await root.call('listFindings', { params: { cluster: 'cluster' } })
    return rows.find(({ rule }) => rule === 'steward-over-limit')
  }, 'the warning')
  expect(warning).toMatchObject({ state: 'open', params: { context: 'clusters', value: 51, max: 50 } })
  await eventually(async () => (await guestsOf(root, 'cluster')).length > 0, 'the guests')
  expect(await root.refusal('createConnection', { body: { host, port, trust: 'system' } })).toMatchObject({
    status: 409,
    code: 'limit-reached',
    reason: { key: 'limit-clusters', params: { max: 50 } },
  })
})
