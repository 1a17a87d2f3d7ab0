import { isSameGuest, configuredGuestName, type ConfigValues } from '@steward/pve-format'
import type { GuestIdentity } from '../../data/store/tables/guest-identities.ts'

/**
 * Why a guest's identity is in doubt. `unobserved`: Steward was off, or the guest left the list or its pool. `removed`:
 * a task removed it.
 */
export type Cause = 'changed' | 'unobserved' | 'removed'
type Compared = Pick<GuestIdentity, 'kind' | 'name' | 'config'>

/**
 * Whether two configurations of a VMID belong to different guests. A guest restored from its own backup stays the same.
 * A container has no identity but its MAC addresses, which users may change, so without other evidence its name must
 * differ too.
 */
export function isAnotherGuest(before: Compared, now: Compared, cause: Cause): boolean {
  if (before.kind !== now.kind) return true
  if (before.config === null || now.config === null)
    return cause === 'removed' || (cause === 'unobserved' && now.name !== null && before.name !== now.name)
  const [former, present]: [ConfigValues, ConfigValues] = [JSON.parse(before.config), JSON.parse(now.config)]
  const differs = (key: string) =>
    former[key] !== undefined && present[key] !== undefined && former[key] !== present[key]
  // A successor may be given the same MAC address, to keep its IP address. `meta` has the time of a VM's creation.
  if ((differs('smbios1') && differs('meta')) || (cause === 'removed' && differs('hostname'))) return true
  const isSame = isSameGuest(former, present)
  if (cause !== 'removed' && before.config === now.config) return false
  if (cause === 'changed') return isSame === false && configuredGuestName(former) !== configuredGuestName(present)
  return isSame !== true
}
