import { guestFaultOf } from '../guests/fault.ts'
import type { World } from '../world/world.ts'

/**
 * The HTTP status of a web page that a guest's notes link to; null for any other URL. As behind a reverse proxy, the
 * page is a 502 while its guest is off or has a broken service.
 */
export function guestPageStatus(world: World, url: string): number | null {
  const { origin, hostname } = new URL(url)
  if (!hostname.endsWith('.home.arpa')) return null
  const guest = [...world.guests.values()].find(({ config }) => String(config['description'] ?? '').includes(origin))
  if (!guest) return null
  return guestFaultOf(world, guest) === null ? 200 : 502
}
