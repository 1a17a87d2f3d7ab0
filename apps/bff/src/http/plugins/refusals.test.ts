import type { FastifyRequest } from 'fastify'
import { expect, test, vi } from 'vitest'
import { AppError, TooManyAttempts } from '../../runtime/app-error.ts'
import { createRefusalRecorder } from './refusals.ts'

test('the log for fail2ban names clients that send too many requests, not pages that wait for a slow node', () => {
  const log = { info: vi.fn(), warn: vi.fn(), error: vi.fn(), debug: vi.fn() }
  const append = vi.fn(async () => {})
  const note = createRefusalRecorder({
    clock: { now: () => 0, monotonic: () => 0 } as never,
    log,
    audit: { append } as never,
  })
  const request = { ip: '192.0.2.7', method: 'GET', routeOptions: { url: '/api' }, body: undefined } as FastifyRequest
  note(new AppError('too-many-requests', 'Several slow calls to alder are already waiting.'), request)
  expect(log.warn).not.toHaveBeenCalled()
  expect(append).not.toHaveBeenCalled()
  note(new TooManyAttempts(), request)
  expect(log.warn).toHaveBeenCalledTimes(1)
  expect(append).toHaveBeenCalledWith(expect.objectContaining({ address: '192.0.2.7', action: 'too-many-requests' }))
})
