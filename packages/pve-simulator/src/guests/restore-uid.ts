import type { ApiCall } from '../protocol/context.ts'
import { newRegistration, registrationOf, type Registration } from '../world/guest-uid.ts'
import type { Config } from '../world/guest.ts'

/**
 * The registration of a guest that is created, or restored from the configuration `saved`. Throws if the backup belongs
 * to another guest than the one that it would replace (pve-guest-common: src/PVE/GuestIdentity.pm, prepare_restore and
 * adopt).
 */
export function registrationAfterRestore(
  call: ApiCall,
  kind: 'VM' | 'CT',
  saved: Config = {},
): Registration | undefined {
  const { world, vmid } = call
  const fresh = newRegistration(world, vmid)
  if (!fresh) return undefined
  const uid = registrationOf(saved)?.uid
  const present = registrationOf(world.guests.get(vmid)?.config ?? {})
  if (present && uid !== undefined && uid !== present.uid && !call.flag('allow-identity-mismatch'))
    throw new Error(
      `${kind === 'CT' ? `unable to restore CT ${vmid} - ` : ''}backup belongs to another guest: its uid '${uid}' differs from uid '${present.uid}' of the existing ${kind} ${vmid} - use 'allow-identity-mismatch' to overwrite the ${kind} anyway`,
    )
  if (present) return present
  const isTaken = world.guests.values().some(({ config }) => registrationOf(config)?.uid === uid)
  return uid === undefined || isTaken || call.flag('unique') ? fresh : { ...fresh, uid }
}
