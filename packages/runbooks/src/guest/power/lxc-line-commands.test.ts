import { expect, test } from 'vitest'
import { allowIdRangesCommand, asOptionalMount } from './lxc-line-commands.ts'

test('a mount keeps its other options and fields', () => {
  expect(asOptionalMount('/bind bind none bind,create=dir 0 0')).toBe('/bind bind none bind,create=dir,optional 0 0')
})

test('only well-formed ranges reach the command', () => {
  expect(allowIdRangesCommand(['u 0 100000 1000', 'g 44 44 1', 'u 1 1 1; true'])).toBe(
    'usermod --add-subuids 100000-100999 --add-subgids 44-44 root',
  )
  expect(allowIdRangesCommand(['x'])).toBeNull()
})
