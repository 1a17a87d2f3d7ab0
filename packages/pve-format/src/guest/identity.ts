import { parseProperty } from '../property.ts'
import type { ConfigValues } from './config.ts'
import { parseNetworks } from './networks.ts'

export const configuredGuestName = (values: ConfigValues): string | null => values['name'] ?? values['hostname'] ?? null

const uuidOf = ({ smbios1 = '' }: ConfigValues) => parseProperty(smbios1).options['uuid']?.toLowerCase()
export const guestCreationTime = ({ meta = '' }: ConfigValues): string | undefined =>
  parseProperty(meta).options['ctime']
/** PVE 9.3 gives it to each guest at its next write. A copy gets its own, and a restore or a rollback keeps it. */
export const guestUid = ({ meta = '' }: ConfigValues): string | undefined => parseProperty(meta).options['uid']

/** The lines of a configuration that identify a guest. */
export const guestIdentitySettings = (values: ConfigValues): ConfigValues =>
  Object.fromEntries(Object.entries(values).filter(([key]) => /^(name|hostname|smbios1|meta|net\d+)$/.test(key)))

/**
 * Whether two configurations belong to the same guest; null if that cannot be determined. Compares values that never
 * change, because VMIDs are reused and repeat across clusters.
 */
export function isSameGuest(first: ConfigValues, other: ConfigValues): boolean | null {
  const uuids = [uuidOf(first), uuidOf(other)]
  const macs = [first, other].map((values) => parseNetworks(values).flatMap(({ mac }) => mac ?? []))
  const [own = [], others = []] = macs
  const hasOneName = configuredGuestName(first) !== null && configuredGuestName(first) === configuredGuestName(other)
  if (guestUid(first) !== undefined && guestUid(first) === guestUid(other)) return true
  if (uuids[0] !== undefined && uuids[0] === uuids[1]) return true
  if (own.some((mac) => others.includes(mac))) return true
  // A guest that was deliberately given a new identity still has its name and creation time.
  const createdAt = guestCreationTime(first)
  if (hasOneName && createdAt !== undefined && createdAt === guestCreationTime(other)) return true
  const wereCompared = (uuids[0] !== undefined && uuids[1] !== undefined) || (own.length > 0 && others.length > 0)
  return wereCompared ? false : hasOneName || null
}
