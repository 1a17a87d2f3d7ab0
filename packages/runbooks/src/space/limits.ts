import { formatDisplaySize } from '@steward/pve-format'
import type { SpaceUsage } from '../pve-reader.ts'

export const mebibyte = 1024 ** 2
export const gibibyte = 1024 ** 3

/** Below this usage, no rule reports a storage with its default settings. */
export const safeShare = 0.8
/** Whatever is enlarged should end at this usage, so that the problem does not return in a week. */
export const targetShare = 0.7
/** Writes already fail at this usage. */
export const fullShare = 0.995

/** A page with more proposals of one kind helps nobody, and each costs requests. */
export const maxProposalsOfKind = 12
/** Each file is a step of its own. Another change deletes the rest. */
export const maxFilesInProposal = 200

export const percent = (share: number): number => Math.round(share * 100)
export const shareOf = ({ used, free }: Pick<SpaceUsage, 'used' | 'free'>): number =>
  used === 0 ? 0 : used / (used + free)
export const sum = (values: readonly (number | null)[]): number =>
  values.reduce<number>((all, value) => all + (value ?? 0), 0)
/** null if any value is unknown. */
export const sumIfKnown = (values: readonly (number | null)[]): number | null =>
  values.includes(null) ? null : sum(values)

/** Unlike disks, whose sizes users enter in GiB, storages are measured in TiB. */
export const formatSpace = (bytes: number): string =>
  bytes < 1024 ** 4 ? formatDisplaySize(bytes) : `${Number((bytes / 1024 ** 4).toFixed(2))} TiB`
