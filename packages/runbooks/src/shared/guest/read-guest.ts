import type { GuestNow, LockFileNow, PveReader, StuckNow } from '../../pve-reader.ts'

export { Vmid } from '../../form/fields.ts'

/** The readings that nearly every run about a guest needs. Plain JSON: it is saved with the run. */
export type GuestReadings = {
  guest: GuestNow | null
  quorate: boolean | null
  /** Steward itself runs in this guest. */
  self: boolean
  /** Why the guest is stuck; only read if it has a lock or was paused because of a write error. */
  stuck: StuckNow | null
  /** Only present if something holds the guest's lock file. */
  lockFile?: LockFileNow
}

export async function readGuest(vmid: number, pve: PveReader): Promise<GuestReadings> {
  const guest = await pve.guest.find(vmid)
  const lockFile = guest && (await pve.guest.lockFile(guest))
  return {
    guest,
    quorate: await pve.cluster.quorate(guest?.node),
    self: pve.self.vmid === vmid,
    stuck: guest && (guest.lock || guest.qmp === 'io-error') ? await pve.guest.stuck(vmid) : null,
    ...(lockFile && { lockFile }),
  }
}

/** Returns the guest of the readings, for use in steps. The checks have found it: a plan without it has no steps. */
export function requireGuest({ guest }: GuestReadings): GuestNow {
  if (!guest) throw new TypeError('steps were requested for a guest that does not exist')
  return guest
}

/** The guest's name in titles, which is also typed to confirm permanent changes. */
export const displayName = (vmid: number, guest: Pick<GuestNow, 'name' | 'namesake'> | null): string =>
  guest?.namesake ? `${guest.name} (${vmid})` : (guest?.name ?? String(vmid))

/**
 * A guest's name and VMID, for titles of irreversible changes. Another guest may just have got the same name, which PVE
 * reports up to half a minute later, so the VMID is always included.
 */
export const nameWithVmid = (vmid: number, guest: Pick<GuestNow, 'name'> | null): string =>
  guest ? `${guest.name} (${vmid})` : String(vmid)

export const guestTitleParams = (vmid: number, guest: GuestNow | null): { name: string; vmid: number } => ({
  name: displayName(vmid, guest),
  vmid,
})

export const joinGuestNames = (guests: readonly Pick<GuestNow, 'name'>[]): string => {
  const names = guests.map((guest) => guest.name)
  return names.length > 8 ? `${names.slice(0, 8).join(', ')} …` : names.join(', ')
}
