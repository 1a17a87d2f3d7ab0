import { expect, test } from 'vitest'
import { createPveMessages } from './pve-messages.ts'

test('a key is valid only for its cluster, and a cluster without a key accepts nothing', async () => {
  const store = { keys: async () => new Map([['lab', 'key']]), messages: async () => [], forget() {} }
  const messages = await createPveMessages({ store } as never)
  expect(() => messages.check('lab', 'key')).not.toThrow()
  for (const key of ['key', '', undefined]) expect(() => messages.check('office', key)).toThrow('not the key')
  await messages.forget('lab')
  expect(() => messages.check('lab', 'key')).toThrow('not the key')
})
