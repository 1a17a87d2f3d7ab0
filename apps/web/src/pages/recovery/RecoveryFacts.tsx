import type { RecoveryPlan } from '@steward/contracts'
import { useLocale } from '../../messages/index.ts'
import { ResultColumn, sanitizeInlineName, type ResultLine } from '../../ui/index.ts'
import { fullDate } from './full-date.ts'

const marks = {
  lost: 'critical',
  'untraced-none': 'warn',
  unknown: 'unknown',
  'untraced-backup': 'unknown',
  backup: 'notice',
  replica: 'notice',
  safe: 'ok',
} as const
const worstFirst = Object.keys(marks)

const outlookOf = ({ state, hasBackup }: RecoveryPlan['guests'][number]): keyof typeof marks =>
  state !== 'unknown' || hasBackup === null ? state : hasBackup ? 'untraced-backup' : 'untraced-none'

export function RecoveryFacts({ plan }: { plan: RecoveryPlan }) {
  const { t, locale } = useLocale()
  const sorted = plan.guests
    .map((guest) => ({ ...guest, state: outlookOf(guest) }))
    .toSorted((a, b) => worstFirst.indexOf(a.state) - worstFirst.indexOf(b.state) || a.vmid - b.vmid)
  // Guests with the same outcome share a line, so that the plan fits one page.
  const groups = Map.groupBy(
    sorted,
    ({ state, place, takenAt }) => `${state} ${place} ${new Date((takenAt ?? 0) * 1000).toDateString()}`,
  )
  const guests = [...groups.values()].flatMap((group): ResultLine[] =>
    group.slice(0, 1).map(({ state, place }) => ({
      mark: marks[state],
      text: group.map(({ name, vmid }) => `${sanitizeInlineName(name)} (${vmid})`).join(', '),
      small: t(`recovery:guest-${state}`, {
        place: place ?? '',
        time: fullDate(Math.min(...group.map(({ takenAt }) => takenAt ?? 0)), locale),
      }),
    })),
  )
  const unsaved = sorted.flatMap(({ name, unsaved: sources }): ResultLine[] =>
    sources.length === 0
      ? []
      : [
          {
            mark: 'warn',
            text: sanitizeInlineName(sources.join(', '), 400),
            small: t('recovery:unsaved', { name: sanitizeInlineName(name) }),
          },
        ],
  )
  const storages = plan.backupStorages.map(({ id, location, survival }) => ({
    mark: marks[survival],
    text: sanitizeInlineName(`${id}: ${location}`, 300),
    small: t(`recovery:storage-${survival}`),
  }))
  const secrets = plan.secrets.map(({ kind, name, detail }) => ({
    text: t(`recovery:secret-${kind}`, { name: sanitizeInlineName(name, 200) }),
    small: sanitizeInlineName(detail, 200),
  }))
  return (
    <div>
      <ResultColumn label={t('recovery:guests')} lines={[...guests, ...unsaved]} />
      <ResultColumn
        label={t('recovery:backups')}
        lines={storages.length > 0 ? storages : [{ mark: 'critical', text: t('recovery:noStorage') }]}
      />
      <ResultColumn
        label={t('recovery:secrets')}
        lines={[
          { text: t('recovery:secret-backup') },
          { text: t('recovery:sources') },
          ...(plan.clusterName === null ? [] : [{ text: t('recovery:secret-root') }]),
          ...secrets,
        ]}
      />
      <ResultColumn
        label={t('recovery:notSaved')}
        lines={[
          ...(plan.clusterName === null ? [{ text: t('recovery:notSavedAccess') }] : []),
          { text: t('recovery:notSavedFiles') },
        ]}
      />
    </div>
  )
}
