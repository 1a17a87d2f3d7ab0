import { expect, it } from 'vitest'
import { createCircuitBreaker } from './breaker.ts'

it('pauses for 5 s after two failures, doubles that up to 60 s, and then allows one trial', () => {
  const breaker = createCircuitBreaker()
  expect(breaker.state(0)).toBe('untried')
  breaker.failed(0)
  expect(breaker.state(0)).toBe('failing')
  expect(breaker.admit(0)).toBe(true)
  breaker.failed(0)
  let now = 0
  for (const pauseMs of [5_000, 7_500, 11_250, 16_875, 25_312.5, 37_968.75, 56_953.125, 60_000, 60_000]) {
    expect(breaker.pausedUntil()).toBe(now + pauseMs)
    expect(breaker.admit(now + pauseMs - 1)).toBe(false)
    now += pauseMs
    expect(breaker.admit(now)).toBe(true)
    expect(breaker.admit(now)).toBe(false)
    expect(breaker.state(now)).toBe('trial')
    breaker.failed(now)
  }
  now += 60_000
  expect(breaker.admit(now)).toBe(true)
  breaker.succeeded()
  expect(breaker.state(now)).toBe('ok')
  expect(breaker.admit(now)).toBe(true)
})

it('counts consecutive failures, without those of requests that were sent before the pause', () => {
  const breaker = createCircuitBreaker()
  breaker.failed(0)
  breaker.succeeded()
  breaker.failed(1)
  expect(breaker.admit(1)).toBe(true)
  breaker.failed(2)
  breaker.failed(3)
  breaker.failed(4)
  expect(breaker.pausedUntil()).toBe(5_002)
})

it('allows another trial if the last one had no result', () => {
  const breaker = createCircuitBreaker()
  breaker.failed(0)
  breaker.failed(0)
  expect(breaker.admit(5_000)).toBe(true)
  breaker.undecided()
  expect(breaker.admit(5_000)).toBe(true)
})
