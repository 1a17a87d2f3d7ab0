import type { ConfigNow, PveReader } from '@steward/runbooks'
import type { Clock } from '../../../../runtime/clock.ts'

const lifeMs = 1000

/**
 * A reader that answers repeated questions about a guest's configuration from one reading. A step asks up to four times
 * before its write and three times after it, at two requests each. Call `forget` at every write and every wait.
 */
export function reusingConfigs(
  pve: PveReader,
  clock: Pick<Clock, 'monotonic'>,
): { pve: PveReader; forget: () => void } {
  let last: { key: string; atMs: number; config: ConfigNow } | null = null
  const config: PveReader['guest']['config'] = async (guest) => {
    const key = `${guest.node} ${guest.vmid}`
    if (last?.key === key && clock.monotonic() - last.atMs < lifeMs) return last.config
    last = { key, config: await pve.guest.config(guest), atMs: clock.monotonic() }
    return last.config
  }
  return { pve: { ...pve, guest: { ...pve.guest, config } }, forget: () => void (last = null) }
}
