import type { PveMessage } from '@steward/contracts'
import { z } from 'zod'
import type { Database } from '../database.ts'
import type { SecretCipher } from '../secret-cipher.ts'

export type PveMessageStore = {
  /** The keys that PVE must send with its messages, by cluster. */
  keys(): Promise<Map<string, string>>
  saveKey(cluster: string, key: string): Promise<void>
  messages(): Promise<{ cluster: string; message: PveMessage }[]>
  /** Saves a message, replacing an earlier one on the same topic. */
  save(cluster: string, message: PveMessage): Promise<void>
  drop(cluster: string, topics: readonly string[]): Promise<void>
  forget(cluster: string): Promise<void>
}

const Message = z.custom<PveMessage>((value) => typeof value === 'object' && value !== null && 'topic' in value)
const purpose = (cluster: string) => `pve-key/${cluster}`

export const pveMessageStore = (database: Database, seal: SecretCipher): PveMessageStore => ({
  async keys() {
    const rows = await database.selectFrom('pve_keys').selectAll().execute()
    return new Map(rows.map(({ cluster, sealed }) => [cluster, seal.open(sealed, purpose(cluster))]))
  },
  async saveKey(cluster, key) {
    await database
      .insertInto('pve_keys')
      .values({ cluster, sealed: seal.seal(key, purpose(cluster)) })
      .execute()
  },
  async messages() {
    const rows = await database.selectFrom('pve_messages').selectAll().orderBy('at').execute()
    return rows.map(({ cluster, row }) => ({ cluster, message: Message.parse(JSON.parse(row)) }))
  },
  async save(cluster, message) {
    const values = { at: message.at, row: JSON.stringify(message) }
    await database
      .insertInto('pve_messages')
      .values({ cluster, topic: message.topic, ...values })
      .onConflict((conflict) => conflict.columns(['cluster', 'topic']).doUpdateSet(values))
      .execute()
  },
  async drop(cluster, topics) {
    if (topics.length > 0)
      await database.deleteFrom('pve_messages').where('cluster', '=', cluster).where('topic', 'in', topics).execute()
  },
  async forget(cluster) {
    await database.deleteFrom('pve_messages').where('cluster', '=', cluster).execute()
    await database.deleteFrom('pve_keys').where('cluster', '=', cluster).execute()
  },
})
