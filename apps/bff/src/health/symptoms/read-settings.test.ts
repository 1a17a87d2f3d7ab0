import { expect, test } from 'vitest'
import { configsAt } from './read-settings.ts'

test('the settings of a past time lack the changes since', () => {
  const limit = { cpulimit: '1' }
  const versions = [
    { after: 29, at: 30, changes: [{ key: 'cpulimit', from: '1', to: null }] },
    { after: 2, at: 10, changes: [{ key: 'cpulimit', from: null, to: '1' }] },
  ]
  expect([0, 5, 20, 40].map((time) => configsAt(time, {}, versions))).toEqual([
    [{}, {}],
    [{}, limit],
    [limit, limit],
    [{}, {}],
  ])
})
