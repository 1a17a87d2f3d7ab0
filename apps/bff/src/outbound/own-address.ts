import { isLoopback } from '@steward/pve-format'
import type { BaseUrlStore } from '../data/store/tables/base-url.ts'
import { unixSeconds, type Clock } from '../runtime/clock.ts'

/** Tracks the URL at which other devices reach Steward, which is the base of links in notifications and on pages. */
export type OwnAddresses = {
  /**
   * Returns a URL that other devices can open, or null if none is known. `found` is the one in the user's own browser.
   */
  forOthers(found?: string | null): string | null
  /** Records a URL that a signed-in user has used. */
  note(address: string): Promise<void>
}

type Deps = { clock: Clock; store: BaseUrlStore; /** The configured address; null: none. */ url: string | null }

/** The recorded URL is replaced only after this long without use, so that links do not change between notifications. */
const staleSec = 7 * 86_400
const savedEverySec = 86_400

const isForOthers = (address: string) => {
  const host = URL.parse(address)?.hostname.replace(/^\[(.*)\]$/, '$1') ?? 'localhost'
  return !isLoopback(host) && !host.endsWith('.localhost')
}

export async function createOwnAddresses({ clock, store, url }: Deps): Promise<OwnAddresses> {
  let used = await store.read()
  return {
    forOthers: (found = null) => url ?? (found !== null && isForOthers(found) ? found : (used?.address ?? null)),
    async note(address) {
      if (!isForOthers(address)) return
      const at = unixSeconds(clock)
      const isOther = used !== null && used.address !== address
      if (used !== null && at - used.at < (isOther ? staleSec : savedEverySec)) return
      used = { address, at }
      await store.save(used)
    },
  }
}
