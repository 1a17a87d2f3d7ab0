import type * as crypto from 'node:crypto'
import { cpSync, existsSync, mkdirSync, readdirSync, readFileSync, statSync, writeFileSync } from 'node:fs'
import type * as files from 'node:fs/promises'
import { join } from 'node:path'
import { buffer } from 'node:stream/consumers'
import { expect, test, vi } from 'vitest'
import { decodeBackup } from './backup/backup-file.ts'
import { downgradeData } from './backup/downgrade.ts'
import { restoreBackup } from './backup/restore.ts'
import { writeBackup } from './backup/write-backup.ts'
import { openDatabase } from './database.ts'
import type { DataLocation } from './files.ts'
import { migrations } from './migrations/migrations.ts'
import { formatKeyFile, generateEncryptionKey } from './secret-cipher.ts'
import { createTestData, createTestDirectory, tokenAfterStart } from './testing/data.ts'

/** Called before each operation that changes a file, and in the middle of each streamed write. */
const hook = vi.hoisted(() => ({ onStep: (): void => {} }))

vi.mock('node:fs/promises', async (original) => {
  const real = await original<typeof files>()
  async function* halting(chunks: AsyncIterable<Buffer>) {
    let isFirst = true
    for await (const chunk of chunks) {
      yield chunk
      if (isFirst) hook.onStep()
      isFirst = false
    }
  }
  const isStream = (value: unknown): value is AsyncIterable<Buffer> => Symbol.asyncIterator in Object(value)
  const changing = ['chmod', 'chown', 'copyFile', 'link', 'mkdtemp', 'rename', 'rm', 'writeFile'] as const
  const watched = changing.map((name) => [
    name,
    async (...args: unknown[]) => {
      hook.onStep()
      return Reflect.apply(
        real[name],
        null,
        args.map((arg) => (isStream(arg) ? halting(arg) : arg)),
      )
    },
  ])
  return { ...real, ...Object.fromEntries(watched) }
})

// Key derivation is deliberately slow and would dominate the run time of these tests.
vi.mock('node:crypto', async (original) => {
  const real = await original<typeof crypto>()
  const scrypt = (password: string, salt: Buffer, length: number, done: (error: Error | null, key: Buffer) => void) =>
    real.scrypt(password, salt, length, { N: 2 }, done)
  return { ...real, scrypt }
})

const password = 'correct horse'
const passwords = async () => [password]

function copyOf(root: string): string {
  const copy = createTestDirectory()
  cpSync(root, copy, { recursive: true, preserveTimestamps: true })
  return copy
}

type Interrupted = { root: string; how: 'killed' | 'failed' | 'finished' }

/**
 * Collects the files that `work` leaves behind when it is killed before each of its steps, and when each step hits a
 * full disk.
 */
async function interrupt(template: string, work: (root: string) => Promise<unknown>): Promise<Interrupted[]> {
  const killed: Interrupted[] = []
  const whole = copyOf(template)
  hook.onStep = () => void killed.push({ root: copyOf(whole), how: 'killed' })
  await work(whole)
  const results: Interrupted[] = [...killed, { root: whole, how: 'finished' }]
  for (const [failing] of killed.entries()) {
    const root = copyOf(template)
    let step = 0
    hook.onStep = () => {
      if (step++ === failing) throw Object.assign(new Error('no space'), { code: 'ENOSPC', syscall: 'write' })
    }
    const error = await work(root).then(() => null, String)
    if (error !== null) expect(error).toMatch(/The disk that holds .* is full/)
    results.push({ root, how: error === null ? 'finished' : 'failed' })
  }
  hook.onStep = () => {}
  expect(new Set(results.map(({ how }) => how)).size).toBe(3)
  return results
}

const placeIn = (root: string, hasSeparateKey = false): DataLocation => ({
  dataDir: join(root, 'data'),
  keyFile: hasSeparateKey ? join(root, 'secret/key') : null,
})
const temporaryFiles = (root: string) =>
  readdirSync(root, { recursive: true, encoding: 'utf8' }).filter((name) => /tmp-steward|partial|restoring/.test(name))

test('an interrupted backup leaves a whole file or none, nothing readable, and other files alone', async () => {
  const template = createTestDirectory()
  await createTestData(placeIn(template), 'token')
  mkdirSync(join(template, 'nas'))
  writeFileSync(join(template, 'nas/steward.db'), 'a copy made by hand')
  const backUp = (root: string) =>
    writeBackup(placeIn(root), { file: join(root, 'nas/steward'), password, isComplete: true })
  for (const { root, how } of await interrupt(template, backUp)) {
    const file = join(root, 'nas/steward')
    if (how !== 'killed') expect(existsSync(file)).toBe(how === 'finished')
    for (const name of readdirSync(join(root, 'nas')))
      expect(readFileSync(join(root, 'nas', name)).includes('SQLite format')).toBe(false)
    if (!existsSync(file)) {
      await backUp(root)
      expect(temporaryFiles(root)).toEqual([])
    }
    await decodeBackup(file, [password], async (database) => {
      await buffer(database)
    })
    expect(statSync(file).mode & 0o077).toBe(0)
    expect(readFileSync(join(root, 'nas/steward.db'), 'utf8')).toBe('a copy made by hand')
    expect(await tokenAfterStart(placeIn(root))).toBe('token')
    expect(temporaryFiles(join(root, 'data'))).toEqual([])
  }
})

test.each([
  ['its own key', false],
  ['a separate key file', true],
])('an interrupted restore leaves the old or the new data, each with %s', async (_key, hasSeparateKey) => {
  const source = await createTestData(placeIn(createTestDirectory()), 'new')
  const file = join(createTestDirectory(), 'backup')
  await writeBackup(source, { file, password, isComplete: true })
  const template = createTestDirectory()
  mkdirSync(join(template, 'secret'))
  writeFileSync(join(template, 'secret/key'), formatKeyFile(generateEncryptionKey()))
  await createTestData(placeIn(template, hasSeparateKey), 'old')
  const restore = (root: string) => restoreBackup(placeIn(root, hasSeparateKey), { file, passwords })
  const seen = new Set<unknown>()
  for (const { root, how } of await interrupt(template, restore)) {
    const place = placeIn(root, hasSeparateKey)
    const token = await tokenAfterStart(place)
    seen.add(token)
    if (how === 'finished') expect(token).toBe('new')
    if (token === 'new') expect(readdirSync(place.dataDir)).toContain('steward.db.before-restore')
    expect(temporaryFiles(root)).toEqual([])
    expect(readFileSync(join(root, 'secret/key'))).toEqual(readFileSync(join(template, 'secret/key')))
    await restore(root)
    expect(await tokenAfterStart(place)).toBe('new')
  }
  expect(seen).toEqual(new Set(['old', 'new']))
})

test('a downgrade can be interrupted and repeated', async () => {
  const template = createTestDirectory()
  await createTestData(placeIn(template), 'old')
  await (await openDatabase(placeIn(template).dataDir, migrations, 'next')).destroy()
  await createTestData(placeIn(template), 'new')
  for (const { root, how } of await interrupt(template, (directory) => downgradeData(placeIn(directory)))) {
    const expected = { finished: /^old$/, failed: /^new$/, killed: /^(old|new)$/ }[how]
    expect(await tokenAfterStart(placeIn(root))).toMatch(expected)
    expect(temporaryFiles(root)).toEqual([])
    await downgradeData(placeIn(root))
    expect(await tokenAfterStart(placeIn(root))).toBe('old')
  }
})
