import { mkdtempSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, onTestFinished, test } from 'vitest'
import { openDatabase } from '../../data/store/database.ts'
import { loadSecretCipher } from '../../data/store/secret-cipher.ts'
import { connectionStore } from '../../data/store/tables/connections.ts'
import { openSimulator } from '../../testing/simulator.ts'
import { startSteward } from '../../testing/steward.ts'

test('new tokens are limited for each cluster, so that many clusters can be scraped after a start', async () => {
  const simulator = await openSimulator(['--speed', '50'])
  onTestFinished(() => simulator.stop())
  const dataDir = mkdtempSync(join(tmpdir(), 'steward-tokens-'))
  const seal = loadSecretCipher(dataDir, null)
  const database = await openDatabase(dataDir)
  const endpoints = simulator.nodes.map(({ name, host, port, fingerprint }) => ({
    node: name,
    host,
    port,
    fingerprint,
    from: 'person' as const,
  }))
  const token = simulator.readingToken
  for (const id of ['one', 'two'])
    await connectionStore(database, seal).save({
      id,
      name: id,
      createdAt: 0,
      reading: 'token',
      token,
      madeReader: false,
      endpoints,
    })
  await database.destroy()
  const steward = await startSteward({}, dataDir)
  onTestFinished(() => steward.end())
  async function scrape(cluster: string, given: string) {
    const headers = { authorization: `PVEAPIToken=${given}` }
    return (await steward.app.inject({ url: `/api/clusters/${cluster}/metrics`, headers })).statusCode
  }

  const statuses = await Promise.all(Array.from({ length: 21 }, (_, index) => scrape('one', `${token}${index}`)))
  expect(statuses.toSorted((a, b) => a - b)).toEqual([...Array.from({ length: 20 }, () => 401), 429])
  expect(await scrape('two', token)).toBe(200)
})
