import { z } from 'zod'
import type { Database } from '../database.ts'
import type { SecretCipher } from '../secret-cipher.ts'

const Keys = z.object({ publicKey: z.string(), privateKey: z.string() })
export type VapidKeys = z.infer<typeof Keys>

/** Steward's VAPID key pair for web push, sealed. Browsers only accept messages signed with it. */
export type PushKeyStore = { read(): Promise<VapidKeys | null>; save(keys: VapidKeys): Promise<void> }

const key = 'push-keys'

export const pushKeyStore = (database: Database, seal: SecretCipher): PushKeyStore => ({
  async read() {
    const row = await database.selectFrom('settings').select('value').where('key', '=', key).executeTakeFirst()
    return row ? Keys.parse(JSON.parse(seal.open(row.value, key))) : null
  },
  async save(keys) {
    await database
      .insertInto('settings')
      .values({ key, value: seal.seal(JSON.stringify(keys), key) })
      .execute()
  },
})
