import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, expect, test, vi } from 'vitest'
import { addEncodingHint, readNewPassword, readPasswordsToTry, passwordVariants } from './password.ts'

const folder = mkdtempSync(join(tmpdir(), 'steward-password-'))
afterAll(() => rmSync(folder, { recursive: true, force: true }))

function saved(bytes: Buffer): string {
  const file = join(folder, 'password')
  writeFileSync(file, bytes)
  return file
}

const password = 'grüße aus köln'
const files = {
  'UTF-8 with a byte order mark': Buffer.from(`\uFEFF${password}\r\n`),
  'UTF-16': Buffer.from(`\uFEFF${password}\r\n`, 'utf16le'),
  'Windows-1252': Buffer.from(`${password}\r\n`, 'latin1'),
  'a space at the end': Buffer.from(`${password} \r\n`),
}

test.each(['UTF-8 with a byte order mark', 'UTF-16'] as const)(
  'a file in %s gives the password as it is typed',
  async (form) => {
    expect(await readNewPassword(saved(files[form]))).toBe(password)
  },
)

test('a file in a code page is refused for a new backup', async () => {
  await expect(readNewPassword(saved(files['Windows-1252']))).rejects.toThrow('is not UTF-8')
})

test('a space at the end stays part of the password, with a warning', async () => {
  const write = vi.spyOn(process.stderr, 'write').mockReturnValue(true)
  expect(await readNewPassword(saved(files['a space at the end']))).toBe(`${password} `)
  expect(write).toHaveBeenCalledWith(expect.stringContaining('ends with a space'))
  write.mockRestore()
})

test.each(Object.entries(files))(
  'an earlier backup made with %s opens with the file or by typing',
  async (_form, bytes) => {
    const [used] = bytes.toString('utf8').split(/\r?\n/)
    expect(await readPasswordsToTry(saved(bytes))).toEqual(expect.arrayContaining([used, password]))
    expect(passwordVariants(password)).toContain(used)
  },
)

test('a refused password is blamed on its file only if that is not UTF-8', () => {
  const refused = new Error('The password is wrong, or the file is damaged.')
  for (const bytes of [files['Windows-1252'], Buffer.from('correct horse', 'utf16le')])
    expect(String(addEncodingHint(refused, saved(bytes)))).toContain('is not UTF-8 text')
  expect(addEncodingHint(refused, saved(files['UTF-16']))).toBe(refused)
})
