import type { GuestRow } from '@steward/contracts'
import type { BackupJob } from '@steward/pve-format'

const listed = (ids: string | undefined): ReadonlySet<string> => new Set(ids?.split(/[\s,;]+/))

/** The guests that a job selects, whether or not it is enabled. */
export function guestsOfJob({ all, exclude, pool, vmid, node }: BackupJob, guests: readonly GuestRow[]): GuestRow[] {
  const [excluded, chosen] = [listed(exclude), listed(vmid)]
  return guests.filter(
    (guest) =>
      (!node || guest.node === node) &&
      (all === 1 || exclude ? !excluded.has(guest.id) : pool ? guest.pool === pool : chosen.has(guest.id)),
  )
}
