import { expect, test } from 'vitest'
import { openToy, toyStep, type Toy } from './testing/toy.ts'

test('a write carries the digest from before its guard, so that PVE refuses it after a later edit', async () => {
  let digest = 'before'
  const guard = async () => {
    digest = 'edited'
    return null
  }
  const toy: Toy = openToy([toyStep(() => toy, 1, { digest: async () => digest, guard })])
  await toy.go()
  expect(toy.sent).toMatchObject([{ parameters: { value: '1', digest: 'before' } }])
})
