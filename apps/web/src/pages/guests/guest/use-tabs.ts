import type { GuestRow } from '@steward/contracts'
import { isSettingEnabled } from '@steward/pve-format'
import { useQuery } from '@tanstack/react-query'
import { apiQuery, useSeesOnlyOwnGuests, useNow } from '../../../api/index.ts'
import { useClusterId } from '../../../cluster/index.ts'
import { formatDateTime, formatSize } from '../../../format/index.ts'
import { useLocale } from '../../../messages/index.ts'
import { type GuestTab, guestTabs, paths } from '../../../routes/index.ts'
import { cleanText, type PageTab } from '../../../ui/index.ts'
import { useGuestEvents } from './use-events.ts'
import { useGuestConfig, useSnapshots } from './use-guest.ts'
import { useRecentBackups } from './use-recent-backups.ts'

/** The tabs that this user has for this guest, with their counts and their values for phones. */
export function useGuestTabs(guest: GuestRow): (PageTab & { key: GuestTab })[] {
  const { t, locale } = useLocale()
  const cluster = useClusterId()
  const hasOwnGuests = useSeesOnlyOwnGuests(cluster)
  const now = useNow()
  const config = useGuestConfig(guest).data?.data
  const snapshots = useSnapshots(guest).data?.data.filter(({ name }) => name !== 'current').length
  // Once its tab has read them, the backups on other nodes count too.
  const listed = useQuery({ ...apiQuery('listBackups', { params: { cluster, vmid: guest.id } }), enabled: false })
  const recent = useRecentBackups(guest)
  const count = Math.max(listed.data?.rows.length ?? 0, recent.count ?? 0)
  const [latest] = useGuestEvents(guest).events
  const { cpuMax, memoryMax } = guest
  const backedUpAt = guest.lastBackup?.at
  const about: Record<GuestTab, Pick<PageTab, 'count' | 'value'>> = {
    summary: {},
    hardware: {
      value: [cpuMax && t('guest:cpuCores', { count: cpuMax }), memoryMax && formatSize(memoryMax)]
        .filter(Boolean)
        .join(t('comma')),
    },
    options: {
      value:
        config && t(isSettingEnabled(config, 'onboot') ? 'guestSettings:startsAtBoot' : 'guestSettings:startsByHand'),
    },
    snapshots: { count: snapshots, value: snapshots === 0 ? t('guestSettings:none') : snapshots },
    backups: { count, value: backedUpAt && formatDateTime(backedUpAt, locale, now) },
    firewall: {},
    updates: {},
    activity: { value: latest && cleanText(latest.text, 60).plain },
  }
  const hidden = [
    ...(hasOwnGuests ? ['hardware', 'options', 'firewall'] : []),
    ...(guest.template ? ['snapshots', 'updates'] : []),
  ]
  return guestTabs
    .filter((key) => !hidden.includes(key))
    .map((key) => ({
      key,
      label: t(`guestSettings:tab-${key}`),
      link: paths.guest(cluster, guest.id, key),
      ...about[key],
    }))
}
