import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, onTestFinished, test } from 'vitest'
import { openDatabase, sqliteConnectionOf } from '../../data/store/database.ts'
import { canDecryptSecrets } from '../../data/store/encrypted-values.ts'
import { createSecretCipher, generateEncryptionKey } from '../../data/store/secret-cipher.ts'
import { savedSettingsStore, type InstallationMarks } from '../../data/store/tables/saved-settings.ts'
import { versionStore } from '../../data/store/tables/versions.ts'
import { daySec } from '../../runtime/clock.ts'
import { createInstallations } from './installations.ts'
import { isAnotherInstallation } from './marks.ts'

const marksOf = (id: string): InstallationMarks => ({
  authority: id,
  certificate: id,
  serverId: id,
  token: id,
  isMember: false,
})

test.each<[string, { isMember?: true; isSighted?: true }, Partial<InstallationMarks>, boolean]>([
  ['a renewed certificate', {}, { certificate: 'b' }, false],
  ['a renewed certificate and token', {}, { certificate: 'b', token: 'b' }, false],
  ['a new SSH host key', {}, { serverId: 'b' }, false],
  ['a hidden server ID', {}, { certificate: 'b', serverId: null }, false],
  ['a CA that was made again', { isSighted: true }, { certificate: 'b', authority: 'b' }, false],
  ['joining a cluster', { isSighted: true }, { certificate: 'b', authority: 'b', token: 'b', isMember: true }, false],
  ['a borrowed address', { isMember: true, isSighted: true }, {}, false],
  ['a new single node', {}, { certificate: 'b', authority: 'b', token: 'b' }, true],
  ['a member that rejoined unseen', { isMember: true }, { certificate: 'b', serverId: 'b' }, true],
  ['a member with its old host key', { isMember: true, isSighted: true }, { certificate: 'b' }, true],
])('%s', (_, { isMember = false, isSighted }, change, isAnother) => {
  const marks = { ...marksOf('a'), isMember }
  expect(isAnotherInstallation({ marks, sightedAt: isSighted ? 1 : null }, { ...marks, ...change })).toBe(isAnother)
})

async function open() {
  const directory = mkdtempSync(join(tmpdir(), 'steward-test-'))
  const database = await openDatabase(directory)
  onTestFinished(() => database.destroy().then(() => rmSync(directory, { recursive: true })))
  const seal = createSecretCipher(generateEncryptionKey())
  const store = savedSettingsStore(database, seal, 'home')
  let savedAt = 0
  const installations = await createInstallations({ clock: { now: () => savedAt * 1000 }, store, onChange() {} })
  async function save(version: string, day: number) {
    savedAt = day * daySec
    const { id: installation } = await installations.identify('pve', marksOf(version))
    const empty = { clusterName: null, files: {}, outputs: {}, replies: {}, unread: [], guests: [], ownVmid: null }
    await store.add({ ...empty, node: 'pve', installation, savedAt, version })
    await installations.update('pve', { savedAt, guests: [100] })
  }
  const toRebuild = async (isOnline: boolean) => (await installations.toRebuild('pve', isOnline))?.version
  return { database, seal, store, save, toRebuild }
}

test('five days are kept, encrypted, and a new installation never displaces a former one', async () => {
  const { database, seal, store, save } = await open()
  await save('old', 1)
  for (const day of [2, 3, 4, 5, 6, 7, 7.5]) await save('new', day)
  expect((await store.list('pve')).map(({ savedAt }) => savedAt / daySec)).toEqual([7.5, 6, 5, 4, 3, 1])
  const keys = [seal, createSecretCipher(generateEncryptionKey())]
  expect(keys.map((key) => canDecryptSecrets(sqliteConnectionOf(database), key))).toEqual([true, false])
})

test('a rebuild gets the last installation that was in use', async () => {
  const { save, toRebuild } = await open()
  await save('first', 1)
  expect([await toRebuild(true), await toRebuild(false)]).toEqual([undefined, 'first'])
  await save('attempt', 2)
  await save('second', 3)
  expect([await toRebuild(true), await toRebuild(false)]).toEqual(['first', 'first'])
  await save('second', 30)
  await save('third', 31)
  expect(await toRebuild(true)).toBe('second')
})

test('the versions of a former installation are not pruned', async () => {
  const { database, save } = await open()
  const versions = versionStore(database)
  const id = await versions.begin({ cluster: 'home', kind: 'guest', subject: '100' }, {}, 1)
  for (const day of [1, 20]) await versions.add(id, {}, { at: day * daySec, after: 0, by: null, changes: [] })
  await save('old', 2)
  await save('new', 30)
  await versions.removeOlderThan(100 * daySec)
  expect((await versions.versions(id)).map(({ at }) => at)).toEqual([daySec])
})
