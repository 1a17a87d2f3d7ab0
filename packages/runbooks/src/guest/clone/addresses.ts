import type { RunCheck, RunLock } from '@steward/contracts'
import { isOnLink, normalizeAddress } from '@steward/pve-format'
import { block, listChecks, ok, warn } from '../../define-runbook.ts'
import { refinementError } from '../../form/form.ts'
import type { PveReader, UsedAddress } from '../../pve-reader.ts'
import { say } from '../../say.ts'

/** The current users of the addresses that a guest will get. */
export type AddressReadings = {
  used: readonly UsedAddress[]
  /** Addresses at which a host answers that is neither a guest nor a node of this cluster. */
  strangers: readonly string[]
  /** Nodes whose addresses are not all known. */
  unread: readonly string[]
}
export const noAddressReadings: AddressReadings = { used: [], strangers: [], unread: [] }

/**
 * Locks new IP addresses. Until the run has ended they are in no configuration, so other runs cannot see that they are
 * in use.
 */
export const addressLocks = (given: readonly (string | null | undefined)[]): RunLock[] =>
  given.flatMap((text) => {
    const id = normalizeAddress(text)
    return id === null ? [] : [{ kind: 'address', id }]
  })

/** A host in the local network answers at once; a longer wait would only delay the plan. */
const greetsWithinMs = 1500

/** Finds out who already uses these addresses. `own` is the guest that they are for, which may already have them. */
export async function readAddressConflicts(
  wanted: readonly string[],
  pve: Pick<PveReader, 'cluster' | 'outside'>,
  own?: number,
): Promise<AddressReadings> {
  if (wanted.length === 0) return noAddressReadings
  const spelled = new Map(wanted.map((address) => [normalizeAddress(address), address.split('/')[0] ?? '']))
  const { used: inUse, unread } = await pve.cluster.usedAddresses()
  const all = inUse.filter(({ address }) => spelled.has(address))
  const used = all.filter((address) => !('vmid' in address && address.vmid === own))
  const known = new Set(all.map(({ address }) => address))
  const others = [...spelled].flatMap(([plain, address]) => (plain === null || known.has(plain) ? [] : [address]))
  const messages = await Promise.all(others.map((address) => pve.outside.greeting(address, greetsWithinMs)))
  return {
    // The addresses are reported as the user spelled them.
    used: used.map((address) => ({ ...address, address: spelled.get(address.address) ?? address.address })),
    strangers: others.filter((_, at) => messages[at] !== null),
    unread,
  }
}

export function addressChecks({ used, strangers: unknownHosts, unread }: AddressReadings): RunCheck[] {
  const listed = (isReported?: true) =>
    used.flatMap((use) => ('vmid' in use && use.isReported === isReported ? [`${use.address} (${use.vmid})`] : []))
  const ofGuests = new Set(listed())
  const reported = listed(true)
    .filter((text) => !ofGuests.has(text))
    .toSorted()
  const ofNodes = new Map(used.flatMap((address) => ('vmid' in address ? [] : [[address.address, address] as const])))
  return listChecks(
    ofGuests.size > 0
      ? block('address', say('clone.address-taken', { addresses: [...ofGuests].join(', ') }))
      : used.length + unknownHosts.length === 0 && ok('address', say('clone.address-free')),
    [...ofNodes].map(([address, { node, gateway = false }]) =>
      block(
        `address-${address}`,
        node === null
          ? say('clone.address-entry', { address })
          : say(gateway ? 'clone.address-gateway' : 'clone.address-node', { address, node }),
      ),
    ),
    reported.length > 0 && warn('reported', say('clone.address-reported', { addresses: reported.join(', ') })),
    unread.length > 0 && warn('nodes', say('clone.address-unread', { nodes: unread.join(', ') })),
    unknownHosts.length > 0 && warn('in-use', say('clone.address-answers', { addresses: unknownHosts.join(', ') })),
  )
}

type Way = { address?: string | null | undefined; gateway?: string | null | undefined }

/**
 * Whether the gateway is the guest's own address. PVE accepts that, but the guest then reaches nothing outside its
 * network.
 */
export const isOwnGateway = ({ address, gateway }: Way): boolean =>
  normalizeAddress(gateway) !== null && normalizeAddress(gateway) === normalizeAddress(address)

/** Whether the gateway is outside the address's subnet. One of the other address family also counts as outside. */
export const isGatewayOutsideSubnet = ({ address, gateway }: Way): boolean => isOnLink(gateway, address) === false

export const ownGatewayError = refinementError(say('clone.gateway-own'), 'gateway')
export const outsideGatewayError = refinementError(say('clone.gateway-outside'), 'gateway')
