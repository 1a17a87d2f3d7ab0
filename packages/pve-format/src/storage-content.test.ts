import { expect, test } from 'vitest'
import { allowedContentOf } from './storage-content.ts'

test('the narrow content types allow disks, except that for saved states', () => {
  expect(allowedContentOf(['iso', 'vm-vol', 'ct-vol', 'rootdir'])).toEqual(['iso', 'images', 'rootdir'])
  expect(allowedContentOf(['vm-state'])).toEqual(['vm-state'])
})
