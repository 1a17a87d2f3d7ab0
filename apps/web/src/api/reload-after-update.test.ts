import { afterEach, beforeEach, expect, test, vi } from 'vitest'
import { noteInput, notePageChange, reloadAfterUpdate } from './reload-after-update.ts'

const reload = vi.fn<() => void>()

beforeEach(() => {
  vi.stubGlobal('location', { reload })
  notePageChange()
  reload.mockClear()
})
afterEach(() => void vi.unstubAllGlobals())

test('an update reloads a page with input only when the user leaves it', () => {
  noteInput()
  reloadAfterUpdate()
  expect(reload).not.toHaveBeenCalled()
  notePageChange()
  expect(reload).toHaveBeenCalledOnce()
})

test('input on an earlier page does not delay the reload', () => {
  noteInput()
  notePageChange()
  expect(reload).not.toHaveBeenCalled()
  reloadAfterUpdate()
  expect(reload).toHaveBeenCalledOnce()
})
