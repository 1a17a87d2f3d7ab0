import { existsSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, onTestFinished, test } from 'vitest'
import { readConfig } from './config.ts'
import { defaultTargetSettings } from './outbound/notifications/testing/helpers.ts'
import { systemClock } from './runtime/clock.ts'
import { createLog } from './runtime/log.ts'
import { startSteward } from './testing/steward.ts'
import { findKeyProblem, startWithNewKey } from './data/store/data-key.ts'
import { sqliteConnectionOf, openDatabase } from './data/store/database.ts'
import { listEncryptedValues, undecryptableValues } from './data/store/encrypted-values.ts'
import { keyPath } from './data/store/files.ts'
import { lostSecrets } from './data/store/lost-secrets.ts'
import {
  formatKeyFile,
  generateEncryptionKey,
  loadSecretCipher,
  type SecretCipher,
} from './data/store/secret-cipher.ts'
import { actorTokenStore } from './data/store/tables/actor-tokens.ts'
import { householdBoardStore } from './data/store/tables/boards.ts'
import { connectionStore } from './data/store/tables/connections.ts'
import { notificationStore } from './data/store/tables/notifications.ts'
import { pushKeyStore } from './data/store/tables/push-keys.ts'
import { pveMessageStore } from './data/store/tables/pve-messages.ts'
import { runSignInStore } from './data/store/tables/run-sign-ins.ts'
import { savedSettingsStore } from './data/store/tables/saved-settings.ts'
import { secretStore } from './data/store/tables/secrets.ts'
import { sshAccessStore } from './data/store/tables/ssh-access.ts'
import { createTestData, createTestDirectory } from './data/store/testing/data.ts'
import { buildKeyRecoveryServer } from './key-recovery.ts'
import { createNightlyBackups } from './data/own-data/nightly-backup.ts'
import { loadTextKey, toSealedJson } from './data/store/sealed-json.ts'

const log = createLog('silent')

/** Data with one secret of each kind, written by the stores themselves. */
async function dataWithSecrets(env: Record<string, string> = {}) {
  const config = readConfig({ STEWARD_DATA_DIR: createTestDirectory(), ...env })
  await createTestData(config, 'steward@pve!read=secret')
  const database = await openDatabase(config.dataDir)
  onTestFinished(() => database.destroy())
  const seal: SecretCipher = loadSecretCipher(config.dataDir, config.keyFile)
  const owner = { cluster: 'home', user: 'root@pam' }
  await database.insertInto('boards').values({ id: 'b', created_at: 0, board: '{"name":"Hall","tiles":[]}' }).execute()
  await householdBoardStore(database, seal).saveAccess({
    board: 'b',
    cluster: 'home',
    identity: 'board',
    token: 'secret',
  })
  const channels = sshAccessStore(database, seal)
  await channels.keepKey({ publicKey: 'public', privateKey: 'secret' })
  const server = { host: 'ash', port: 22, user: 'root', hostKey: 'key', seenHostKey: 'key', problem: null }
  await channels.save({
    ...server,
    cluster: 'home',
    node: 'ash',
    provenAt: 1,
    provenDigest: 'digest',
    commandVersions: {},
    probes: [],
  })
  await notificationStore(database, seal).save({
    id: 't',
    choices: defaultTargetSettings,
    secrets: { token: 'secret' },
    origin: null,
  })
  await pveMessageStore(database, seal).saveKey('home', 'secret')
  await savedSettingsStore(database, seal, 'home').add(Object({ node: 'ash', installation: 'first', savedAt: 1 }))
  await pushKeyStore(database, seal).save({ publicKey: 'public', privateKey: 'secret' })
  await secretStore(database, seal).keep(owner, 'secret', 0)
  await actorTokenStore(database, seal).save({ ...owner, token: 'secret' })
  loadTextKey(database, seal)
  toSealedJson(database, { yaml: 'secret' })
  const ticket = { kind: 'ticket' as const, ticket: 'secret', csrf: 'secret' }
  await runSignInStore(database, seal).save({ run: 1, until: 0, holders: [{ ...owner, ticket, ticketAt: 0 }] })
  await (
    await createNightlyBackups({ clock: systemClock, log, database, seal, config })
  ).setPassword({ password: 'correct horse', isComplete: true })
  const sqlite = sqliteConnectionOf(database)
  async function recover() {
    const clock = { ...systemClock, sleep: () => new Promise<void>((done) => setImmediate(done)) }
    const recovery = await buildKeyRecoveryServer({
      config,
      clock,
      log,
      database,
      certificate: null,
      web: null,
      build: 'test',
    })
    onTestFinished(() => recovery.app.close())
    const enter = (code: string) =>
      recovery.app.inject({
        method: 'POST',
        url: '/api/about/key',
        headers: { 'x-steward': 'used' },
        payload: { code },
      })
    return { ...recovery, enter }
  }
  return { config, database, sqlite, seal, recover, file: keyPath(config) }
}

test('the list of sealed values has every store that uses the seal', async () => {
  const { sqlite, seal } = await dataWithSecrets()
  const source = import.meta.dirname
  const sealing = readdirSync(source, { recursive: true, encoding: 'utf8' })
    .filter((name) => name.endsWith('.ts') && !/test|lost-secrets|device-keys/.test(name))
    .filter((name) => readFileSync(join(source, name), 'utf8').includes('seal.seal('))
  expect(new Set(listEncryptedValues(sqlite).map(({ kind }) => kind)).size).toBe(sealing.length)
  expect(undecryptableValues(sqlite, seal)).toEqual([])
})

test('without its key Steward names the file and changes nothing, until the key returns', async () => {
  const { config, sqlite, recover, file } = await dataWithSecrets()
  const [key, before] = [readFileSync(file), listEncryptedValues(sqlite)]
  rmSync(file)
  const { app, enter, resolved } = await recover()
  expect((await app.inject('/api/session')).json()).toMatchObject({ missingKey: { file, problem: 'missing' } })
  expect((await app.inject('/readyz')).json()).toEqual({ ready: false, reason: expect.stringContaining(file) })
  expect((await app.inject('/api/boards')).json()).toMatchObject({ code: 'key-missing' })
  expect((await enter('AAAA-AAAA-AAAA')).json()).toMatchObject({ code: 'terminal-code-wrong' })
  expect(existsSync(file)).toBe(false)
  writeFileSync(file, 'half a key')
  expect(findKeyProblem(config, sqlite)?.problem).toBe('malformed')
  writeFileSync(file, key)
  await resolved()
  expect(listEncryptedValues(sqlite)).toEqual(before)
})

test.each(['missing', 'wrong'])(
  'after the code, a %s key is replaced and each lost secret is asked for',
  async (problem) => {
    const { config, database, sqlite, recover, file } = await dataWithSecrets()
    if (problem === 'missing') rmSync(file)
    else writeFileSync(file, formatKeyFile(generateEncryptionKey()))
    expect(findKeyProblem(config, sqlite)).toEqual({ file, problem })
    const { code, enter, resolved } = await recover()
    expect((await enter(code)).statusCode).toBe(200)
    await resolved()
    const names = () => lostSecrets(sqlite).map(({ kind, name }) => `${kind} ${name}`)
    expect(names()).toEqual(['token Home', 'board Hall', 'ssh Home', 'target Phone', 'pve Home', 'backup '])
    expect(existsSync(join(config.dataDir, 'steward.db.old-key'))).toBe(true)
    const seal = loadSecretCipher(config.dataDir, null)
    expect(await connectionStore(database, seal).list()).toMatchObject([{ name: 'Home', reading: 'sign-in' }])
    await notificationStore(database, seal).save({
      id: 't',
      choices: defaultTargetSettings,
      secrets: { token: 'again' },
      origin: null,
    })
    expect(names()).not.toContain('target Phone')
    await database.deleteFrom('connections').execute()
    await (await startSteward({}, config.dataDir)).end(true)
  },
)

test('a separate key file with another key is used as it is', async () => {
  const file = join(createTestDirectory(), 'key')
  writeFileSync(file, formatKeyFile(generateEncryptionKey()))
  const { config, sqlite, recover } = await dataWithSecrets({ STEWARD_KEY_FILE: file })
  const mounted = formatKeyFile(generateEncryptionKey())
  writeFileSync(file, mounted)
  const { code, enter } = await recover()
  await enter(code)
  expect(findKeyProblem(config, sqlite)).toBeNull()
  expect(readFileSync(file, 'utf8')).toBe(mounted)
})

test('a separate key file on a disk that is not mounted is named when a new key cannot be written', async () => {
  const { config, sqlite } = await dataWithSecrets()
  const file = join(createTestDirectory(), 'unmounted/key')
  await expect(startWithNewKey({ ...config, keyFile: file }, sqlite)).rejects.toMatchObject({
    reason: { key: 'key-unwritable', params: { file } },
  })
})
