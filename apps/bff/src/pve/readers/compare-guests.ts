import { isDeepStrictEqual } from 'node:util'
import { configuredGuestName, guestCreationTime, guestUid, isSameGuest, type ConfigValues } from '@steward/pve-format'
import type { GuestIdentity } from '../../data/store/tables/guest-identities.ts'

/**
 * Why a guest's identity is in doubt. `unobserved`: Steward was off, or the guest left the list or its pool. `removed`:
 * a task removed it.
 */
export type Cause = 'changed' | 'unobserved' | 'removed'
export type Compared = Pick<GuestIdentity, 'kind' | 'name' | 'config'>

/**
 * Whether two configurations of a VMID belong to different guests. A guest restored from its own backup stays the same.
 * Before PVE 9.3, a container has no identity but its MAC addresses, which users may change, so without other evidence
 * its name must differ too.
 */
export function isAnotherGuest(before: Compared, now: Compared, cause: Cause): boolean {
  if (before.kind !== now.kind) return true
  if (before.config === null || now.config === null)
    return cause === 'removed' || (cause === 'unobserved' && now.name !== null && before.name !== now.name)
  const [former, present]: [ConfigValues, ConfigValues] = [JSON.parse(before.config), JSON.parse(now.config)]
  const differs = (valueOf: (values: ConfigValues) => string | undefined) =>
    valueOf(former) !== undefined && valueOf(present) !== undefined && valueOf(former) !== valueOf(present)
  if (guestUid(former) !== undefined && guestUid(present) !== undefined) return differs(guestUid)
  // A successor may be given the same MAC address, to keep its IP address.
  if (differs(({ smbios1 }) => smbios1) && differs(guestCreationTime)) return true
  if (cause === 'removed' && differs(({ hostname }) => hostname)) return true
  const isSame = isSameGuest(former, present)
  if (cause !== 'removed' && isDeepStrictEqual({ ...former, meta: '' }, { ...present, meta: '' })) return false
  if (cause === 'changed') return isSame === false && configuredGuestName(former) !== configuredGuestName(present)
  return isSame !== true
}
