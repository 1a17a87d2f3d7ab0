import { containersIn } from '../guest-system/docker/containers.ts'
import { dockerOf } from '../guest-system/docker/in-guest.ts'
import { guestFaultOf } from '../guests/fault.ts'
import type { World } from '../world/world.ts'

/**
 * The HTTP status of a web page that a guest's notes or the labels of a Compose project link to; null for any other
 * URL. As behind a reverse proxy, the page is a 502 while its guest is off or has a broken service.
 */
export function guestPageStatus(world: World, url: string): number | null {
  const { origin, hostname } = new URL(url)
  if (!hostname.endsWith('.home.arpa')) return null
  for (const guest of world.guests.values()) {
    const project = dockerOf(guest).projects.find(({ page }) => page !== undefined && new URL(page).origin === origin)
    if (!project && !String(guest.config['description'] ?? '').includes(origin)) continue
    if (guestFaultOf(world, guest) !== null) return 502
    const [main] = project ? containersIn(world, guest, project) : []
    return !main || main.state === 'running' ? (main?.status ?? 200) : 502
  }
  return null
}
