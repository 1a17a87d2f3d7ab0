import { expect, test } from 'vitest'
import { fitColumns } from './column-choice.ts'

const usual = ['address', 'web', 'cpu', 'memory', 'backup'] as const

test('the usual columns fit a window of 1440 px, and lose their meters before one is left out', () => {
  expect(fitColumns(usual, 72)).toEqual({ names: usual, isSlim: false })
  expect(fitColumns(usual, 64)).toEqual({ names: usual, isSlim: true })
})

test('in a narrow window, the address and the columns that a user has added stay longest', () => {
  expect(fitColumns([...usual, 'tags'], 48).names).toEqual(['address', 'tags'])
})
