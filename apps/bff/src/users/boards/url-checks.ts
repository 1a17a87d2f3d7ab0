import type { UrlTestReply } from '@steward/contracts'
import { ExternalError } from '@steward/runbooks'
import { createWebClient } from '../../outbound/internet/web-client.ts'
import { unixSeconds, type Clock } from '../../runtime/clock.ts'

/** How long a check's result is cached. URLs are checked only while a board is open. */
const everySec = 20
const againSec = 5
const freshSec = 90
const forgetSec = 600
const timeoutMs = 8_000

export type UrlChecks = {
  /** Whether a web address answers; null while not known. */
  answers: (url: string, isOpened: boolean) => boolean | null
  /** Checks an address at once, and returns the obstacle if there is one. */
  tryNow: (url: string, isOpened: boolean) => Promise<UrlTestReply>
}

type Known = { works: boolean | null; failures: number; checkedAt: number; requestedAt: number; isBusy: boolean }

/** Whether a status means that the service works: it may ask for a sign-in first. */
export const isAnswer = (status: number) => status < 400 || status === 401 || status === 403

export function createUrlChecks({ clock, proxy }: { clock: Clock; proxy: string | null }): UrlChecks {
  const known = new Map<string, Known>()

  const statusOf = (url: string, isOpened: boolean) => {
    const host = URL.parse(url)?.hostname ?? ''
    return createWebClient({ hosts: isOpened ? [host] : [], proxy: isOpened ? null : proxy, timeoutMs }).status(url)
  }

  async function check(url: string, isOpened: boolean, one: Known) {
    one.isBusy = true
    const works = await statusOf(url, isOpened).then(isAnswer, () => false)
    // A single lost packet is not an outage.
    one.failures = works ? 0 : one.failures + 1
    if (works || one.failures > 1) one.works = works
    one.checkedAt = unixSeconds(clock)
    one.isBusy = false
  }

  return {
    answers(url, isOpened) {
      const now = unixSeconds(clock)
      for (const [key, { requestedAt }] of known) if (now - requestedAt > forgetSec) known.delete(key)
      const key = `${isOpened} ${url}`
      const one = known.get(key) ?? { works: null, failures: 0, checkedAt: 0, requestedAt: now, isBusy: false }
      known.set(key, one)
      one.requestedAt = now
      const isDue = Math.abs(now - one.checkedAt) >= (one.failures === 1 ? againSec : everySec)
      if (isDue && !one.isBusy) void check(url, isOpened, one)
      // Results from before a pause say nothing about the present.
      return Math.abs(now - one.checkedAt) > freshSec ? null : one.works
    },
    async tryNow(url, isOpened) {
      try {
        const status = await statusOf(url, isOpened)
        return { result: isAnswer(status) ? 'answers' : 'silent', told: String(status) }
      } catch (error) {
        if (!(error instanceof ExternalError)) throw error
        const isClosed = error.trouble === 'private' || error.trouble === 'address'
        return { result: isClosed ? 'closed' : 'silent', told: error.message }
      }
    },
  }
}
