import { ErrorNotice } from '../../cluster/index.ts'
import { type T, useT } from '../../messages/index.ts'
import { type Column, DataTable, RowCheckbox, Section, StatusLabel } from '../../ui/index.ts'
import { ApplicationName, UpdateLink, Version, VersionAndUpdate } from './cells.tsx'
import { applicationKey, type ApplicationLine } from './groups.ts'
import { LastResult, needsAttention } from './LastResult.tsx'
import { guestNameOf, inline, listNames } from './names.ts'
import { TurnOnApplications } from './TurnOnApplications.tsx'
import type { ApplicationList } from './use-applications.ts'

/** On the Updates page: the applications with a newer image. */
export function WaitingApplications({ list }: { list: ApplicationList }) {
  const t = useT()
  const { waiting, candidates, hasEnabledGuests } = list
  if (list.error) return <ErrorNotice error={list.error} onAgain={list.again} />
  if (waiting.length === 0 && candidates.length === 0) return null
  return (
    <Section
      label={t('applications:title')}
      action={candidates.length > 0 && <TurnOnApplications guests={candidates} />}
    >
      {waiting.length > 0 ? (
        <DataTable
          label={t('applications:title')}
          rows={waiting}
          keyOf={applicationKey}
          columns={columnsOf(list, t)}
          detailOf={resultOf}
        />
      ) : (
        <p className="text-sm text-ink-2">{t(hasEnabledGuests ? 'applications:noneWaiting' : 'applications:about')}</p>
      )}
    </Section>
  )
}

const resultOf = ({ last }: ApplicationLine) =>
  last && needsAttention(last) ? (
    <div className="sm:ps-9">
      <LastResult result={last} />
    </div>
  ) : null

const columnsOf = ({ selectable, selected, select }: ApplicationList, t: T): Column<ApplicationLine>[] => [
  {
    id: 'pick',
    head: t('applications:selected'),
    headCell: <span className="sr-only">{t('applications:selected')}</span>,
    onPhone: 'actions',
    width: '2rem',
    cell: (line) =>
      selectable.includes(line) && (
        <RowCheckbox
          label={t('guests:select', {
            name: t('applications:nameInGuest', { name: inline(line.name), guest: guestNameOf(line.guest) }),
          })}
          checked={selected.includes(line)}
          onChange={(to) => select(line, to)}
        />
      ),
  },
  { id: 'name', head: t('updates:name'), cell: (line) => <ApplicationName line={line} /> },
  { id: 'version', head: t('guestUpdates:version'), onPhone: 'never', cell: (line) => <Version of={line} /> },
  {
    id: 'update',
    head: t('applications:update'),
    onPhone: 'below',
    cell: (line) => <VersionAndUpdate row={line} isLong />,
  },
  { id: 'rollback', head: t('applications:rollback'), onPhone: 'below', cell: (line) => <Rollback line={line} /> },
  {
    id: 'actions',
    head: t('actions:all'),
    headCell: <span className="sr-only">{t('actions:all')}</span>,
    onPhone: 'below',
    align: 'end',
    cell: (line) => (
      <span className="relative z-1">
        <UpdateLink line={line} />
      </span>
    ),
  },
]

function Rollback({ line: { coverage } }: { line: ApplicationLine }) {
  const t = useT()
  if (!coverage) return null
  const method = t(`applications:method-${coverage.method}`)
  // A phone shows no column heads.
  if (coverage.outside.length === 0)
    return (
      <>
        <span className="sm:hidden">{t('applications:rollback')} · </span>
        {method}
      </>
    )
  const names = coverage.outside.map(({ name }) => name)
  return (
    <StatusLabel mark="warn" wrap>
      {t('applications:without', { method, names: listNames(names, t, 2) })}
    </StatusLabel>
  )
}
