import { mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { maskedValue } from '@steward/pve-format'
import { expect, onTestFinished, test } from 'vitest'
import { writeVersionFiles } from '../../../history/versions/files.ts'
import { changesBetween } from '../../../history/versions/settings.ts'
import { openDatabase } from '../database.ts'
import { versionStore } from '../tables/versions.ts'
import { migrations } from './migrations.ts'

const object = { cluster: 'home', kind: 'storage', subject: 'nas' } as const
const textIn = (directory: string) =>
  readdirSync(directory, { recursive: true, withFileTypes: true })
    .flatMap((entry) => (entry.isFile() ? readFileSync(join(entry.parentPath, entry.name), 'latin1') : []))
    .join('')

test('a password that an earlier release has kept is in no file after the update, and all else stays', async () => {
  const directory = mkdtempSync(join(tmpdir(), 'steward-secrets-'))
  onTestFinished(() => rmSync(directory, { recursive: true, force: true }))
  const old = await openDatabase(directory, Object.fromEntries(Object.entries(migrations).slice(0, 17)))
  const first = { type: 'cifs', content: 'iso', options: 'vers=3,password=horse1' }
  const second = { type: 'cifs', content: 'backup', options: 'vers=3,password=horse2' }
  const id = await versionStore(old).begin(object, first, 100)
  await versionStore(old).add(id, second, { at: 200, after: 190, by: null, changes: changesBetween(first, second) })
  await old.destroy()
  expect(textIn(directory)).toContain('horse1')

  // The files can be written before the new release has started.
  await writeVersionFiles(directory, join(directory, 'files'))
  expect(textIn(join(directory, 'files'))).toContain(
    'content: backup\n#Not kept, because it contains a password: options',
  )

  const database = await openDatabase(directory)
  const store = versionStore(database)
  expect((await store.find(object))?.settings).toEqual({ type: 'cifs', content: 'backup', options: maskedValue })
  expect(await store.versions(id)).toMatchObject([{ changes: [{ key: 'content', from: 'iso', to: 'backup' }] }])
  expect(textIn(directory)).not.toContain('horse')
  await database.destroy()
})

test('a password in a container’s command is removed at the update, and its raw lines are marked as unread', async () => {
  const directory = mkdtempSync(join(tmpdir(), 'steward-secrets-'))
  onTestFinished(() => rmSync(directory, { recursive: true, force: true }))
  const old = await openDatabase(directory, Object.fromEntries(Object.entries(migrations).slice(0, 18)))
  const guest = { cluster: 'home', kind: 'guest', subject: '101' } as const
  const first = { rootfs: 'local:101/a.raw', entrypoint: 'redis-server' }
  const second = { ...first, entrypoint: 'redis-server --requirepass horse' }
  const id = await versionStore(old).begin(guest, first, 100)
  await versionStore(old).add(id, second, { at: 200, after: 190, by: null, changes: changesBetween(first, second) })
  await old.destroy()

  const database = await openDatabase(directory)
  const store = versionStore(database)
  expect(await store.find(guest)).toMatchObject({ settings: { entrypoint: maskedValue }, lacksRawLines: true })
  expect(await store.versions(id)).toMatchObject([{ changes: [{ from: 'redis-server', to: maskedValue }] }])
  expect(textIn(directory)).not.toContain('horse')
  await database.destroy()
})
