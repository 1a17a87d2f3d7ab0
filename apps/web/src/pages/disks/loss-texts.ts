import type { DiskLoss, DiskRow } from '@steward/contracts'
import type { Locale } from '@steward/messages'
import { formatAge, formatDateTime } from '../../format/index.ts'
import type { T } from '../../messages/index.ts'
import { listOf, type Statement } from './disk-texts.ts'

type Context = { t: T; locale: Locale; now: number; node: string; settingsNote?: string | undefined }

/** Guests that would be lost are all named, up to a length that still fits a page. */
const maxLostNames = 30

function guestStatements({ guests, backups }: DiskLoss, { t, locale, now }: Context): Statement[] {
  const losesBackups = (name: string) => backups.some((entry) => entry.name === name)
  // One old backup must not make all guests look that far behind.
  const groups = Map.groupBy(
    guests,
    ({ state, name, takenAt }) => `${state} ${takenAt === null ? losesBackups(name) : now - takenAt > 2 * 86_400}`,
  )
  return [...groups.values()]
    .toSorted((a, b) => (a[0]?.takenAt ?? 0) - (b[0]?.takenAt ?? 0))
    .map((group) => {
      const { state = 'unknown', name = '' } = group[0] ?? {}
      const names = listOf(
        t,
        group.map((guest) => guest.name),
        state === 'lost' ? maxLostNames : undefined,
      )
      if (state === 'unknown') return { text: t('disks:guestsUnknown', { names }), detail: t('disks:guestsUnknownWhy') }
      if (state === 'lost')
        return {
          text: t('disks:guestsLost', { names }),
          detail: t(losesBackups(name) ? 'disks:backupsHere' : 'disks:noBackup'),
        }
      const oldest = Math.min(...group.map(({ takenAt }) => takenAt ?? now))
      return {
        text: t('disks:guestsBehind', { names, age: formatAge(now - oldest, locale) }),
        detail: t(`disks:last-${state}`, { time: formatDateTime(oldest, locale, now), count: group.length }),
      }
    })
}

function otherStatements({ files, backups, guests }: DiskLoss, t: T): Statement[] {
  const ofSurvivors = backups.filter(
    ({ name }) => !guests.some((guest) => guest.name === name && guest.state === 'lost'),
  )
  return [
    ...files.map(({ source, guests: users, isCertain }) => ({
      text: t(isCertain ? 'disks:files' : 'disks:filesUnknown', { source: listOf(t, [source]) }),
      detail: users.length > 0 ? t('disks:filesOf', { names: listOf(t, users) }) : undefined,
    })),
    ...[...Map.groupBy(ofSurvivors, ({ areAll }) => areAll)].map(([areAll, group]) => ({
      text: t(areAll ? 'disks:allBackups' : 'disks:someBackups', {
        names: listOf(
          t,
          group.map(({ name }) => name),
        ),
      }),
    })),
  ]
}

/** “Nothing” is only said if everything on the disk is accounted for. */
export function lossStatements(
  { loss, partners, failingPartners, isUnused }: Pick<DiskRow, 'loss' | 'partners' | 'failingPartners' | 'isUnused'>,
  context: Context,
): Statement[] {
  const { t, node } = context
  const statements = [
    ...(loss.node === 'safe'
      ? []
      : [{ text: t(`disks:node-${loss.node}`, { node: listOf(t, [node]) }), detail: context.settingsNote }]),
    ...guestStatements(loss, context),
    ...otherStatements(loss, t),
    ...(loss.isIncomplete ? [{ text: t(isUnused ? 'disks:leftovers' : 'disks:incomplete') }] : []),
  ]
  if (failingPartners.length > 0) {
    const text = t('disks:partnerFailing', { names: listOf(t, failingPartners) })
    return [{ text, isDoubtful: true }, ...(statements.length > 0 ? statements : [{ text: t('disks:wholePool') }])]
  }
  if (statements.length > 0) return statements
  const detail =
    partners.length > 0 ? t('disks:covered', { names: listOf(t, partners), count: partners.length }) : undefined
  return [{ text: t('disks:nothing'), detail }]
}
