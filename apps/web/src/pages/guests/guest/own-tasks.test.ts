import { expect, test } from 'vitest'
import { withoutFormerGuests } from './own-tasks.ts'

test.each([
  ['OK', ['vzcreate']],
  ['CT is locked (backup)', ['vzstart', 'vzdestroy', 'vzcreate']],
])('after a removal that ended with "%s", a guest has the tasks %j', (status, expected) => {
  const tasks = ['vzstart', 'vzdestroy', 'vzcreate'].map((type, at) => ({ type, status, starttime: 100 + at }))
  expect(withoutFormerGuests(tasks).map(({ type }) => type)).toEqual(expected)
})
