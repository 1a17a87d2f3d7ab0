import { lookup as systemLookup, type LookupAddress, type LookupOptions } from 'node:dns'

type Callback = (failure: Error | null, addresses: readonly LookupAddress[]) => void

/** A working DNS server answers much sooner. */
const patienceMs = 1000
const maxNames = 256
const lastAddresses = new Map<string, readonly LookupAddress[]>()

/**
 * Resolves a name, or falls back to its last addresses while DNS does not answer: the DNS server is often a guest, or
 * has no UPS. A server that says that the name is gone is believed.
 */
export function lookupOrRecall(
  hostname: string,
  options: LookupOptions,
  callback: Callback,
  lookup = systemLookup,
): void {
  const key = `${options.family ?? 0} ${hostname}`
  const known = lastAddresses.get(key)
  let isAnswered = false
  const answer: Callback = (...result) => {
    if (!isAnswered) callback(...result)
    isAnswered = true
  }
  const timer = known && setTimeout(() => answer(null, known), patienceMs)
  lookup(hostname, { ...options, all: true }, (failure, addresses) => {
    clearTimeout(timer)
    if (failure) return known && failure.code !== 'ENOTFOUND' ? answer(null, known) : answer(failure, [])
    if (known || lastAddresses.size < maxNames) lastAddresses.set(key, addresses)
    return answer(null, addresses)
  })
}
