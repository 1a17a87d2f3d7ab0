import { afterEach, beforeEach, expect, test, vi } from 'vitest'
import { markUnsavedInput, handlePageChange, reloadAfterUpdate } from './reload-after-update.ts'

const reload = vi.fn<() => void>()

beforeEach(() => {
  vi.stubGlobal('location', { reload })
  handlePageChange()
  reload.mockClear()
})
afterEach(() => void vi.unstubAllGlobals())

test('an update reloads a page with input only when the user leaves it', () => {
  markUnsavedInput()
  reloadAfterUpdate()
  expect(reload).not.toHaveBeenCalled()
  handlePageChange()
  expect(reload).toHaveBeenCalledOnce()
})

test('input on an earlier page does not delay the reload', () => {
  markUnsavedInput()
  handlePageChange()
  expect(reload).not.toHaveBeenCalled()
  reloadAfterUpdate()
  expect(reload).toHaveBeenCalledOnce()
})
