import type { PlannedGuest, RunCheck } from '@steward/contracts'
import {
  configuredGuestName,
  isSettingEnabled,
  normalizeAddress,
  staticIpsOf,
  type ConfigValues,
} from '@steward/pve-format'
import { warn } from '../../define-runbook.ts'
import type { PveReader } from '../../pve-reader.ts'
import { say } from '../../say.ts'

/** Runbooks that ask for an address, or copy a guest, compare it themselves. */
const isAboutAddresses = ({ says }: RunCheck): boolean => /^(clone\.address-|restore\.twice)/.test(says.key)

function addressesOf(config: ConfigValues): string[] {
  const isOffline = isSettingEnabled(config, 'template') || config['net0']?.includes('link_down=1')
  return isOffline ? [] : staticIpsOf(config).flatMap((address) => normalizeAddress(address) ?? [])
}

/** The static address in a backup or snapshot may have been given to another guest since. */
export function reusedAddressChecks(
  guests: readonly PlannedGuest[],
  others: readonly RunCheck[],
  pve: PveReader,
): RunCheck[] {
  const added = guests.flatMap(({ before, after }) =>
    addressesOf(after).filter((address) => !addressesOf(before ?? {}).includes(address)),
  )
  if (added.length === 0 || others.some(isAboutAddresses)) return []
  return pve.safety.knownConfigs().flatMap(({ vmid, values }) => {
    const address = addressesOf(values).find((own) => added.includes(own))
    if (address === undefined || guests.some((guest) => guest.vmid === vmid)) return []
    const says = say('safety.address-reused', { address, vmid, name: configuredGuestName(values) ?? '' })
    return [{ ...warn(`address-reused-${vmid}`, says), advisory: true }]
  })
}
