import { afterEach, beforeEach, expect, test, vi } from 'vitest'
import { abortPendingRequests, withTimeout } from './with-timeout.ts'

beforeEach(() => void vi.useFakeTimers())
afterEach(() => void vi.useRealTimers())

test.each(['timeout', 'cancel'])('a request that ignores its signal still fails on %s', async (cause) => {
  const send = vi.fn((_signal: AbortSignal) => new Promise(() => {}))
  const request = withTimeout(send)
  if (cause === 'cancel') abortPendingRequests()
  else vi.advanceTimersByTime(10_000)
  await expect(request).rejects.toThrow('aborted')
  expect(send.mock.calls[0]?.[0].aborted).toBe(true)
  expect(vi.getTimerCount()).toBe(0)
})
