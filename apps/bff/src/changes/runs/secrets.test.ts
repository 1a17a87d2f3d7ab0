import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, onTestFinished, test } from 'vitest'
import { openDatabase } from '../../data/store/database.ts'
import { loadSecretCipher } from '../../data/store/secret-cipher.ts'
import { secretStore } from '../../data/store/tables/secrets.ts'
import { createRunSecrets } from './secrets.ts'

test('a secret serves only its owner, is hidden in messages, and is removed once no run needs it', async () => {
  const dataDir = mkdtempSync(join(tmpdir(), 'steward-secrets-'))
  const cipher = loadSecretCipher(dataDir, null)
  const database = await openDatabase(dataDir)
  onTestFinished(async () => {
    await database.destroy()
    rmSync(dataDir, { recursive: true })
  })
  const store = secretStore(database, cipher)
  const owner = { cluster: 'lab', user: 'ann' }
  const input = { password: { secret: 'password', id: await store.keep(owner, 'a"b', 0) } }
  const inUse = [input]
  const secrets = createRunSecrets({ clock: { now: () => 86_400_000 } as never, store, inputsInUse: async () => inUse })
  for (const other of [{ user: 'bob' }, { cluster: 'other' }])
    await expect(secrets.check({ ...owner, ...other }, input)).rejects.toThrow('expired')
  expect((await secrets.open(input)).hide('a"b a%22b a\\"b a"b')).toBe('•••• •••• •••• ••••')
  await secrets.sweep(input)
  await expect(secrets.check(owner, input)).resolves.toBeUndefined()
  inUse.pop()
  await secrets.sweep()
  await expect(secrets.check(owner, input)).rejects.toThrow('expired')
})
