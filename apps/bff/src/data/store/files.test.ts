import { mkdtempSync, readdirSync, readFileSync, statSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { removeBackupLeftovers } from './backup/work-directory.ts'
import { linkOrCopyFile, moveFileAside, writePrivateFile } from './files.ts'
import { loadSecretCipher } from './secret-cipher.ts'

const newDirectory = () => mkdtempSync(join(tmpdir(), 'steward-files-'))

test('a new key and other private files are readable only by their owner', async () => {
  const directory = newDirectory()
  loadSecretCipher(directory, null)
  await writePrivateFile(join(directory, 'backup'), '')
  expect(readdirSync(directory).map((name) => statSync(join(directory, name)).mode & 0o777)).toEqual([0o600, 0o600])
})

test('a file that was moved aside is neither overwritten nor cleaned up', async () => {
  const directory = newDirectory()
  const file = join(directory, 'steward.db')
  for (const content of ['first', 'second', 'third']) {
    await moveFileAside(file, '.before-restore')
    await writePrivateFile(file, content)
  }
  await expect(writePrivateFile(`${file}.before-restore`, '')).rejects.toThrow('EEXIST')
  await expect(linkOrCopyFile(file, `${file}.before-restore`)).rejects.toThrow('EEXIST')
  await removeBackupLeftovers(directory)
  const contents = readdirSync(directory).map((name) => readFileSync(join(directory, name), 'utf8'))
  expect(contents.toSorted()).toEqual(['first', 'second', 'third'])
})
