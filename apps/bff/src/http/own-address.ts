import { isLoopback } from '../config.ts'
import type { OwnAddressStore } from '../data/store/tables/own-address.ts'
import { seconds, type Clock } from '../runtime/clock.ts'

/** The address at which other devices find Steward: links in messages and on pages begin with it. */
export type OwnAddresses = {
  /** `found`: the address in the person's own browser. null: no address is known that others could open. */
  forOthers(found?: string | null): string | null
  /** Notes an address that a signed-in person has used. */
  note(address: string): Promise<void>
}

type Deps = { clock: Clock; store: OwnAddressStore; /** The configured address; null: none. */ url: string | null }

/** If there are several addresses, the one in use is kept, so that links do not change between messages. */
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
      const at = seconds(clock)
      const isOther = used !== null && used.address !== address
      if (used !== null && at - used.at < (isOther ? staleSec : savedEverySec)) return
      used = { address, at }
      await store.save(used)
    },
  }
}
