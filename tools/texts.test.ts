import { readdirSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'

test('no string is defined in two files, because one would never be shown', async () => {
  const folder = join(import.meta.dirname, '../packages/runbooks/src/messages/en')
  const modules: object[] = await Promise.all(readdirSync(folder).map((file) => import(join(folder, file))))
  const keys = modules.flatMap((texts) => Object.values(texts).flatMap((messages: object) => Object.keys(messages)))
  expect(keys.length).toBeGreaterThan(500)
  expect(keys.filter((key, at) => keys.indexOf(key) !== at)).toEqual([])
})
