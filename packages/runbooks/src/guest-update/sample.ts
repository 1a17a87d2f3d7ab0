import type { GuestNow, PveReader } from '../pve-reader.ts'
import type { Sample } from './health.ts'

export async function takeSample(guest: GuestNow, url: string | null, pve: PveReader): Promise<Sample> {
  const [health, page] = await Promise.all([
    pve.guestUpdate.health(guest),
    url === null ? null : pve.guestUpdate.pageState(guest.vmid, url).then((state) => ({ url, state })),
  ])
  return { health, page }
}
