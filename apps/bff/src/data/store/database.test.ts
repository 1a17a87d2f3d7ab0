import { mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, test, vi } from 'vitest'
import { openDatabase } from './database.ts'

test('removed data is in none of the files ten minutes later', async () => {
  vi.useFakeTimers({ toFake: ['setInterval', 'clearInterval'] })
  const directory = mkdtempSync(join(tmpdir(), 'steward-database-'))
  const database = await openDatabase(directory)
  const text = 'what somebody has typed'
  const holds = () =>
    readdirSync(directory).some((file) => readFileSync(join(directory, file), 'latin1').includes(text))
  await database.insertInto('settings').values({ key: 'x', value: text }).execute()
  await database.deleteFrom('settings').where('key', '=', 'x').execute()
  expect(holds()).toBe(true)
  vi.advanceTimersByTime(10 * 60_000)
  expect(holds()).toBe(false)
  await database.destroy()
  vi.useRealTimers()
  rmSync(directory, { recursive: true })
})
