import { TooManyAttempts } from '../../runtime/app-error.ts'
import type { Clock } from '../../runtime/clock.ts'

const windowMs = 10 * 60_000
const maxFailures = 20
const maxAccounts = 5000

/**
 * Counts refused sign-ins by account, from any address, in addition to the limit by address. Addresses from which the
 * account has signed in before are not locked out by attempts from elsewhere.
 */
export type AccountLockout = {
  /** Throws after too many refused sign-ins. */
  check(account: string, address: string): void
  refused(account: string): void
  accepted(account: string, address: string): void
}

export function createAccountLockout(clock: Pick<Clock, 'monotonic'>): AccountLockout {
  const failures = new Map<string, number[]>()
  const known = new Set<string>()
  const recent = (account: string) => (failures.get(account) ?? []).filter((at) => clock.monotonic() - at < windowMs)
  return {
    check(account, address) {
      if (recent(account).length >= maxFailures && !known.has(`${account} ${address}`))
        throw new TooManyAttempts('Too many refused sign-ins with this account. Try again in ten minutes.')
    },
    refused(account) {
      const times = [...recent(account), clock.monotonic()].slice(-maxFailures)
      failures.delete(account)
      failures.set(account, times)
      const [oldest] = failures.keys()
      if (failures.size > maxAccounts && oldest !== undefined) failures.delete(oldest)
    },
    accepted(account, address) {
      failures.delete(account)
      known.add(`${account} ${address}`)
      const [oldest] = known
      if (known.size > maxAccounts && oldest !== undefined) known.delete(oldest)
    },
  }
}
