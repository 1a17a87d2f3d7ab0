import { offsetAddress } from '@steward/pve-format'
import { isOwnGateway } from './addresses.ts'

/** `ip` may be of either family: it was the only field before each family got its own. */
type Addressed = {
  count: number
  ip?: string | undefined
  gateway?: string | undefined
  ip6?: string | undefined
  gateway6?: string | undefined
  /** The address of the second card, which has no gateway. */
  ip1?: string | undefined
}

/** The addresses of the first clone, one for each family. */
export const addressGatewayPairs = ({ ip, gateway, ip6, gateway6 }: Addressed) => [
  ...(ip === undefined ? [] : [{ address: ip, gateway }]),
  ...(ip6 === undefined ? [] : [{ address: ip6, gateway: gateway6 }]),
]

export const allCloneAddresses = (wanted: Addressed): string[] =>
  [
    ...addressGatewayPairs(wanted).map(({ address }) => address),
    ...(wanted.ip1 === undefined ? [] : [wanted.ip1]),
  ].flatMap((address) =>
    Array.from({ length: wanted.count }, (_, at) => (offsetAddress(address, at) ?? '').split('/')[0] ?? ''),
  )

/** With several clones, the counted addresses of the first and second cards may overlap. */
export function hasDuplicateAddresses(wanted: Addressed): boolean {
  const all = allCloneAddresses(wanted).filter((address) => address !== '')
  return new Set(all).size < all.length
}

export const hasEnoughAddresses = (first: string | undefined, count: number): boolean =>
  first === undefined || offsetAddress(first, count - 1) !== null

/** Whether one of the clones would get the gateway's address. */
export const usesGatewayAddress = (wanted: Addressed): boolean =>
  addressGatewayPairs(wanted).some(({ gateway }) =>
    allCloneAddresses(wanted).some((address) => isOwnGateway({ address, gateway })),
  )
