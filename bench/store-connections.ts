import { openDatabase } from '../apps/bff/src/data/store/database.ts'
import { loadSecretCipher } from '../apps/bff/src/data/store/secret-cipher.ts'
import { connectionStore } from '../apps/bff/src/data/store/tables/connections.ts'
import type { Simulator } from '@steward/testing/start-simulator'

/**
 * Stores connections to the simulator with the addresses of all its nodes. Steward does not discover addresses on
 * loopback, and its setup refuses to connect the same cluster twice.
 */
export async function storeConnections(
  { nodes, readingToken: token }: Simulator,
  ids: readonly string[],
  dataDir: string,
) {
  const seal = loadSecretCipher(dataDir, null)
  const database = await openDatabase(dataDir)
  const endpoints = nodes.map(({ name, host, port, fingerprint }) => ({
    node: name,
    host,
    port,
    fingerprint,
    from: 'person' as const,
  }))
  const store = connectionStore(database, seal)
  for (const id of ids)
    await store.save({ id, name: id, createdAt: 0, reading: 'token', token, madeReader: false, endpoints })
  await database.destroy()
}
