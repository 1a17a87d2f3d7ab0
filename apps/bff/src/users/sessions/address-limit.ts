import { normalizeIP } from '@fastify/rate-limit'
import { TooManyAttempts } from '../../runtime/app-error.ts'
import type { Clock } from '../../runtime/clock.ts'

const windowMs = 60_000
const maxFailures = 12

/** Runs one attempt to sign in, unless too many from this address have failed. */
export type SignInRateLimiter = <Result>(address: string, attempt: () => Promise<Result>) => Promise<Result>

/**
 * Only failures count, because a whole office may share one address. Attempts that could exceed the limit wait for
 * those before them, so that guessing in parallel gains nothing.
 */
export function createSignInRateLimiter(clock: Pick<Clock, 'monotonic'>): SignInRateLimiter {
  const addresses = new Map<string, { failures: number[]; pending: Set<Promise<unknown>> }>()
  const recent = (failures: readonly number[]) => failures.filter((at) => clock.monotonic() - at < windowMs)
  let sweptAt = clock.monotonic()

  function stateOf(address: string) {
    if (clock.monotonic() - sweptAt >= windowMs) {
      sweptAt = clock.monotonic()
      for (const [other, { failures, pending }] of addresses)
        if (pending.size === 0 && recent(failures).length === 0) addresses.delete(other)
    }
    const state = addresses.getOrInsertComputed(address, () => ({ failures: [], pending: new Set() }))
    state.failures = recent(state.failures)
    return state
  }

  return async (ip, attempt) => {
    // With IPv6, one computer can choose any address of its /64 network.
    const address = normalizeIP(ip)
    let state = stateOf(address)
    while (state.failures.length + state.pending.size >= maxFailures) {
      if (state.failures.length >= maxFailures) throw new TooManyAttempts()
      await Promise.race(state.pending)
      state = stateOf(address)
    }
    const result = attempt()
    const ended: Promise<unknown> = result
      .catch(() => state.failures.push(clock.monotonic()))
      .finally(() => state.pending.delete(ended))
    state.pending.add(ended)
    await ended
    return result
  }
}
