import type { TranslatableMessage } from '@steward/contracts'
import { parseNetworks, parseProperty, type ConfigValues } from '@steward/pve-format'
import { say } from '../../say.ts'

/** Values that must be unique: MAC addresses, and for VMs the UUID in their firmware. */
export type GuestIdentity = { macs: readonly string[]; uuid: string | null }

export const identityIn = (config: ConfigValues): GuestIdentity => ({
  macs: parseNetworks(config).flatMap(({ mac }) => mac?.toUpperCase() ?? []),
  uuid: parseProperty(config['smbios1'] ?? '').options['uuid'] ?? null,
})

/** The values that a guest still shares with its original although it was to get new ones; null: none. */
export function sharedIdentityProblem(config: ConfigValues, before: GuestIdentity): TranslatableMessage | null {
  const now = identityIn(config)
  const mac = now.macs.find((candidate) => before.macs.includes(candidate))
  if (mac !== undefined) return say('restore.same-mac', { mac })
  return now.uuid !== null && now.uuid === before.uuid ? say('restore.same-uuid', { uuid: now.uuid }) : null
}

const identifyingKeys = /^(name|hostname|smbios1|rootfs|((scsi|virtio|sata|ide|mp|unused|efidisk|tpmstate|net)\d+))$/

/** Lines that identify a guest and its data, because VMIDs are reused. */
export const identifyingLines = (config: ConfigValues): Record<string, string> =>
  Object.fromEntries(Object.entries(config).filter(([key]) => identifyingKeys.test(key)))

/** A guest at the moment when its removal was decided. */
export type GuestFingerprint = { digest: string; lines: Readonly<Record<string, string>> }

export const guestFingerprint = ({ digest, values }: { digest: string; values: ConfigValues }): GuestFingerprint => ({
  digest,
  lines: identifyingLines(values),
})

export const matchesFingerprint = ({ lines }: GuestFingerprint, config: ConfigValues): boolean => {
  const now = identifyingLines(config)
  const keys = new Set([...Object.keys(lines), ...Object.keys(now)])
  return [...keys].every((key) => lines[key] === now[key])
}
