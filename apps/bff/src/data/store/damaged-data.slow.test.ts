import { createCipheriv, randomBytes, scryptSync } from 'node:crypto'
import { cpSync, existsSync, mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { gzipSync } from 'node:zlib'
import { expect, test } from 'vitest'
import { restoreBackup } from './backup/restore.ts'
import { removeBackupLeftovers, withWorkDirectory } from './backup/work-directory.ts'
import { writeBackup } from './backup/write-backup.ts'
import { lockDataDirectory } from './data-lock.ts'
import { openDatabase } from './database.ts'
import { databasePath, keyPath, type DataLocation } from './files.ts'
import { formatKeyFile, generateEncryptionKey } from './secret-cipher.ts'
import { createTestData, firstTablePageRange, createTestDirectory, tokenAfterStart } from './testing/data.ts'

const password = 'correct horse'
const passwords = async () => ['another spelling', password]
const newData = (token = 'token') => createTestData({ dataDir: createTestDirectory(), keyFile: null }, token)

/** Writes a backup as earlier releases did, which checked nothing. */
function earlierBackupOf(place: DataLocation): string {
  const [salt, nonce] = [randomBytes(16), randomBytes(12)]
  const cipher = createCipheriv('aes-256-gcm', scryptSync(password, salt, 32), nonce)
  const content = cipher.update(
    gzipSync(Buffer.concat([readFileSync(keyPath(place)), readFileSync(databasePath(place))])),
  )
  const file = join(createTestDirectory(), 'earlier.backup')
  writeFileSync(
    file,
    Buffer.concat([Buffer.from('STEWARD1'), salt, nonce, content, cipher.final(), cipher.getAuthTag()]),
  )
  return file
}

const damages: Record<string, (bytes: Buffer, place: DataLocation) => Buffer> = {
  'is cut in half': (bytes) => bytes.subarray(0, bytes.length / 2),
  'is empty': () => Buffer.alloc(0),
  'has lost its first page': (bytes) => bytes.fill(0, 0, 4096),
  'has lost a page of the audit log': (bytes, place) => {
    const { start, end } = firstTablePageRange(place, 'audit')
    return bytes.fill(0, start, end)
  },
}

test.each(Object.entries(damages))(
  'a database that %s is neither used nor backed up, but restored',
  async (_how, damage) => {
    const place = await newData()
    const good = earlierBackupOf(place)
    const damaged = damage(readFileSync(databasePath(place)), place)
    writeFileSync(databasePath(place), damaged)
    await expect(openDatabase(place.dataDir)).rejects.toThrow(/steward\.db is damaged.*steward restore FILE/)
    const file = join(createTestDirectory(), 'new.backup')
    await expect(writeBackup(place, { file, password, isComplete: true })).rejects.toThrow(
      /is damaged.*no backup was written/,
    )
    expect(existsSync(file)).toBe(false)
    const bad = earlierBackupOf(place)
    const { beside } = await restoreBackup(place, { file: good, passwords })
    expect(readFileSync(beside ?? '').length).toBe(damaged.length)
    await expect(restoreBackup(place, { file: bad, passwords })).rejects.toThrow('Restore an earlier backup')
    expect(await tokenAfterStart(place)).toBe('token')
  },
)

test('a damaged backup is told apart from a wrong password, and changes nothing', async () => {
  const file = earlierBackupOf(await newData('new'))
  const place = await newData('old')
  await expect(restoreBackup(place, { file, passwords: async () => ['wrong horse'] })).rejects.toThrow(
    'password is wrong',
  )
  const bytes = readFileSync(file)
  const otherTag = Buffer.concat([bytes.subarray(0, -16), randomBytes(16)])
  for (const damaged of [bytes.subarray(0, bytes.length / 2), otherTag]) {
    writeFileSync(file, damaged)
    await expect(restoreBackup(place, { file, passwords })).rejects.toThrow('is damaged or incomplete')
  }
  expect(await tokenAfterStart(place)).toBe('old')
})

test('a backup names a lost or foreign key, and a restore brings the key back', async () => {
  const keyFile = join(createTestDirectory(), 'key')
  writeFileSync(keyFile, formatKeyFile(generateEncryptionKey()))
  const place = await createTestData({ dataDir: createTestDirectory(), keyFile }, 'token')
  const file = earlierBackupOf(place)
  const backUp = () => writeBackup(place, { file: join(createTestDirectory(), 'backup'), password, isComplete: true })
  writeFileSync(keyFile, formatKeyFile(generateEncryptionKey()))
  await expect(backUp()).rejects.toThrow(`${keyFile} is not the key`)
  rmSync(keyFile)
  await expect(backUp()).rejects.toThrow(`${keyFile} is missing`)
  await restoreBackup(place, { file, passwords })
  expect(await tokenAfterStart(place)).toBe('token')
})

test('the log of a killed server is kept with its database, and not applied to the restored one', async () => {
  const running = await newData('old')
  const database = await openDatabase(running.dataDir)
  await database.deleteFrom('connections').execute()
  const place = { dataDir: createTestDirectory(), keyFile: null }
  cpSync(running.dataDir, place.dataDir, { recursive: true })
  await database.destroy()
  await restoreBackup(place, { file: earlierBackupOf(await newData('new')), passwords })
  expect(await tokenAfterStart(place)).toBe('new')
  for (const name of ['steward.db', 'steward.key'])
    cpSync(join(place.dataDir, `${name}.before-restore`), join(place.dataDir, name))
  expect(await tokenAfterStart(place)).toBeUndefined()
})

test('a restore is refused while a server holds the lock', async () => {
  const place = await newData()
  const unlock = lockDataDirectory(place.dataDir)
  await expect(restoreBackup(place, { file: earlierBackupOf(place), passwords })).rejects.toThrow('Stop it first')
  unlock()
})

test('leftovers of earlier releases are removed, but not the work directory of a running backup', async () => {
  const { dataDir } = await newData()
  mkdirSync(join(dataDir, 'steward-restore-aB3dE6'))
  for (const name of [`steward-backup-${'a'.repeat(24)}.db`, 'steward-backup-mine'])
    writeFileSync(join(dataDir, name), '')
  await withWorkDirectory(dataDir, async (directory) => {
    await removeBackupLeftovers(dataDir)
    expect(existsSync(directory)).toBe(true)
  })
  expect(readdirSync(dataDir)).toEqual(['steward-backup-mine', 'steward.db', 'steward.key'])
})
