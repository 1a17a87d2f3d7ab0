import type { RebuildGuest, RunReply } from '@steward/contracts'
import type { Locale } from '@steward/messages'
import { formatDateTime, formatDuration } from '../../../format/index.ts'
import type { T } from '../../../messages/index.ts'

export const returns = ({ way }: RebuildGuest): boolean => way === 'disks' || way === 'backup' || way === 'present'

/** A second rebuild finds a guest on the node, and only the first knows where its data came from. */
export function withOrigin(guest: RebuildGuest, runs: readonly Pick<RunReply, 'rebuild'>[]): RebuildGuest {
  const earlier = runs
    .flatMap(({ rebuild }) => rebuild?.guests ?? [])
    .find(({ vmid, isBack, way }) => vmid === guest.vmid && isBack && way !== 'present')
  return guest.way === 'present' && earlier ? { ...guest, way: earlier.way, backup: earlier.backup } : guest
}

export const backupText = (takenAt: number, now: number, t: T, locale: Locale): string =>
  t('rebuild:backupOf', {
    time: formatDateTime(takenAt, locale),
    age: formatDuration(Math.max(0, now - takenAt), locale),
  })

export function dataText(guest: RebuildGuest, now: number, t: T, locale: Locale): string {
  const { way, backup } = guest
  if (way === 'backup') return backupText(backup?.takenAt ?? now, now, t, locale)
  return t(`rebuild:way-${guest.movesBack ? 'movesBack' : guest.hasUnseenDisks ? 'unseen' : way}`)
}
