import { expect, test } from 'vitest'
import { maskUrlQueries } from './url-queries.ts'

const url = 'https://files.example/a.iso?token=hunter2&expires=a b'

test.each<object>([
  { input: { url } },
  { log: [`downloading ${url} to /var/lib/vz`] },
  { text: `POST /download-url ${new URLSearchParams({ url }).toString()}` },
  { line: `pvesh create --url '${url}'` },
])('the query of a download’s URL is masked in %j', (value) => {
  const shown = JSON.stringify(maskUrlQueries(value, { steps: [{ parameters: { url } }] }))
  expect(shown).not.toContain('hunter2')
  expect(shown).toContain('a.iso')
})

test('other text stays as it is', () => {
  const value = { url: 'https://files.example/a.iso', note: 'why?token=1' }
  expect(maskUrlQueries(value, value)).toBe(value)
})
