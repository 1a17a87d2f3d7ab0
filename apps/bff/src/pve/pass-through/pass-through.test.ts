import { expect, test } from 'vitest'
import { matchPassThrough } from './pass-through.ts'

test('the name of a storage may be as long as in PVE, which has no limit', () => {
  const storage = 's'.repeat(111)
  expect(matchPassThrough(`nodes/pve/storage/${storage}/content`)).toMatchObject({ params: { storage } })
})
