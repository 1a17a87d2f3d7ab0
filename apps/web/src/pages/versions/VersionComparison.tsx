import { type SettingsVersions, settingsBefore, type VersionKind } from '@steward/contracts'
import { useMemo } from 'react'
import { useNow } from '../../api/index.ts'
import { formatDateTime } from '../../format/index.ts'
import { type T, useLocale } from '../../messages/index.ts'
import { useUrlSearch } from '../../routes/index.ts'
import { type Column, DataTable, UntrustedText, Section, SelectField, SwitchField } from '../../ui/index.ts'
import {
  settingsSideBySide,
  describeChangedSettings,
  SettingValue,
  shownChanges,
  type ShownChange,
} from '../../versions/index.ts'

type Row = ShownChange & { isSame: boolean }

/** Any two versions side by side. A version is named by the change that ended it. */
export function VersionComparison({ found, kind }: { found: SettingsVersions; kind: VersionKind }) {
  const { t, locale } = useLocale()
  const now = useNow()
  const { search, change } = useUrlSearch()
  const { versions } = found
  const names = [
    { id: 'now', name: t('versions:now') },
    ...versions.map((version) => ({
      id: String(version.id),
      name: t('versions:beforeChange', {
        time: formatDateTime(version.by?.at ?? version.after, locale, now),
        keys: describeChangedSettings(version, kind, t),
      }),
    })),
  ]
  const placeOf = (id: string | undefined) => names.findIndex((name) => name.id === id)
  const newer = Math.min(Math.max(placeOf(search.newer), 0), versions.length - 1)
  const older = Math.min(Math.max(placeOf(search.older), newer + 1), versions.length)
  const [newerId, olderId] = [names[newer]?.id ?? 'now', names[older]?.id ?? 'now']
  const showsAll = search.all === '1'
  const rows = useMemo((): Row[] => {
    const settingsOf = (id: string) => (id === 'now' ? found.settings : settingsBefore(found, Number(id)))
    const all = settingsSideBySide(settingsOf(olderId), settingsOf(newerId))
    const differing = shownChanges(all.filter(({ from, to }) => from !== to)).map((row) => ({ ...row, isSame: false }))
    const same = all
      .filter(({ from, to }) => from === to)
      .map(({ key, ...row }) => ({ what: key, ...row, isSame: true }))
    return showsAll ? [...differing, ...same] : differing
  }, [found, olderId, newerId, showsAll])
  const columns = useMemo(() => toColumns(t), [t])
  const option = ({ id, name }: (typeof names)[number]) => (
    <option key={id} value={id}>
      {name}
    </option>
  )
  return (
    <Section label={t('versions:compare')}>
      <div className="grid gap-4">
        <div className="grid gap-4 sm:grid-cols-2">
          <SelectField
            label={t('versions:older')}
            value={olderId}
            onChange={({ target }) => change({ older: target.value })}
          >
            {names.slice(newer + 1).map(option)}
          </SelectField>
          <SelectField
            label={t('versions:newer')}
            value={newerId}
            onChange={({ target }) => change({ newer: target.value, older: olderId })}
          >
            {names.slice(0, -1).map(option)}
          </SelectField>
        </div>
        <SwitchField
          label={t('versions:all')}
          checked={showsAll}
          onChange={({ target }) => change({ all: target.checked ? '1' : undefined })}
        />
        {rows.length === 0 ? (
          <p className="text-sm text-ink-2">{t('versions:same')}</p>
        ) : (
          <DataTable
            label={t('versions:compare')}
            columns={columns}
            rows={rows}
            keyOf={({ what }) => what}
            isOld={({ isSame }) => isSame}
          />
        )}
      </div>
    </Section>
  )
}

const toColumns = (t: T): Column<Row>[] => [
  {
    id: 'what',
    head: t('versions:setting'),
    width: '16rem',
    cell: ({ what }) => <UntrustedText text={what} max={80} mono />,
  },
  { id: 'older', head: t('versions:older'), onPhone: 'never', cell: ({ from }) => <SettingValue value={from} /> },
  {
    id: 'newer',
    head: t('versions:newer'),
    onPhone: 'below',
    cell: ({ from, to, isSame }) => (
      <>
        {!isSame && (
          <span className="text-ink-3 sm:hidden">
            <SettingValue value={from} /> →{' '}
          </span>
        )}
        <SettingValue value={to} />
      </>
    ),
  },
]
