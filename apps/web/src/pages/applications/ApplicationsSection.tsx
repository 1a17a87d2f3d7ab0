import type { ApplicationGuest, ApplicationRow, GuestRow } from '@steward/contracts'
import { useQuery } from '@tanstack/react-query'
import { Link, useRouter } from '@tanstack/react-router'
import { lazy, Suspense, useState } from 'react'
import { GuestWebLink, linkHostOf } from '../../addresses/index.ts'
import { api, useTimeDerivedValue } from '../../api/index.ts'
import { useClusterId } from '../../cluster/index.ts'
import { formatAge, formatDateTime } from '../../format/index.ts'
import { type T, useLocale, useT } from '../../messages/index.ts'
import { paths, useUrlSearch } from '../../routes/index.ts'
import { type Column, DataTable, Menu, Section, StatusLabel, UntrustedText } from '../../ui/index.ts'
import { stateMarks, UpdateLink, Version, VersionAndUpdate } from './cells.tsx'
import type { ApplicationLine } from './groups.ts'
import { GuestObstacle } from './GuestObstacle.tsx'
import { LastResult, needsAttention } from './LastResult.tsx'
import { scheduleLink } from './links.ts'
import { inline } from './names.ts'

const ApplicationSheet = lazy(async () => ({ default: (await import('./ApplicationSheet.tsx')).ApplicationSheet }))
const PageDialog = lazy(async () => ({ default: (await import('./PageDialog.tsx')).PageDialog }))

/** An older state is shown with its age. */
const currentForSec = 300

type Props = { guest: GuestRow; status: ApplicationGuest | undefined; rows: readonly ApplicationRow[] }
type EditPage = (line: ApplicationLine) => void

/** The applications on a guest's Summary. An OCI container has a row, but no `status`. */
export function ApplicationsSection({ guest, status, rows }: Props) {
  const { t, locale } = useLocale()
  const cluster = useClusterId()
  const { search, change } = useUrlSearch()
  const [edited, setEdited] = useState<ApplicationLine | null>(null)
  const { mayConfigure = false, listedAt = null, checkedAt = null, obstacle = null } = status ?? {}
  const params = { cluster, vmid: guest.id }
  // The server limits how often it reads a guest, and reports the result on the live stream.
  useQuery({
    queryKey: ['refreshApplications', params],
    queryFn: ({ signal }) => api.refreshApplications({ params }, signal).then(() => null),
    enabled: mayConfigure && guest.state === 'running',
    gcTime: 0,
    retry: false,
  })
  const minute = useTimeDerivedValue((now) => Math.floor(now / 60) * 60)
  const age = listedAt !== null && minute - listedAt > currentForSec ? formatAge(minute - listedAt, locale) : null
  const lines = rows.map((row) => ({ ...row, guest, mayConfigure }))
  const opened = lines.find(({ name, kind }) => kind === 'compose' && name === search.application)
  const checked =
    checkedAt === null
      ? t('applications:update')
      : t('applications:updateChecked', { time: formatDateTime(checkedAt, locale) })
  return (
    <Section bare label={t('applications:title')} small={age && t('applications:stateAge', { age })}>
      {status && (obstacle || listedAt === null) ? (
        <p className="pb-2 text-sm">
          <GuestObstacle guest={guest} status={status} />
        </p>
      ) : (
        lines.length === 0 && <p className="text-sm text-ink-2">{t('applications:none')}</p>
      )}
      {lines.length > 0 && (
        <DataTable
          label={t('applications:title')}
          rows={lines}
          keyOf={({ kind, name }) => `${kind} ${name}`}
          columns={columnsOf(t, { checked, hasObstacle: obstacle !== null }, setEdited)}
          isOld={() => age !== null}
          detailOf={resultOf}
        />
      )}
      <Suspense>
        {opened && <ApplicationSheet line={opened} onClose={() => change({ application: undefined })} />}
        {edited && <PageDialog row={edited} onClose={() => setEdited(null)} />}
      </Suspense>
    </Section>
  )
}

const resultOf = ({ last }: ApplicationLine) => (last && needsAttention(last) ? <LastResult result={last} /> : null)

/** A guest's obstacle stands above the table, so its rows do not repeat it. */
type UpdateColumn = { checked: string; hasObstacle: boolean }

const columnsOf = (t: T, { checked, hasObstacle }: UpdateColumn, onEditPage: EditPage): Column<ApplicationLine>[] => [
  {
    id: 'name',
    head: t('updates:name'),
    // Names may break anywhere, so a long reason would squeeze them.
    width: '9rem',
    cell: ({ name, state }) => (
      <StatusLabel mark={stateMarks[state]} wrap>
        <UntrustedText text={name} max={63} /> <span className="sr-only">{t(`applications:state-${state}`)}</span>
      </StatusLabel>
    ),
  },
  {
    id: 'page',
    head: t('applications:webPage'),
    onPhone: 'below',
    cell: (line) => <PageOrFault line={line} onEditPage={onEditPage} />,
  },
  { id: 'version', head: t('guestUpdates:version'), onPhone: 'never', cell: (line) => <Version of={line} /> },
  {
    id: 'update',
    head: checked,
    onPhone: 'below',
    cell: (line) => <VersionAndUpdate row={line} isLong={line.update === 'not-checked' && !hasObstacle} />,
  },
  {
    id: 'actions',
    head: t('actions:all'),
    headCell: <span className="sr-only">{t('actions:all')}</span>,
    onPhone: 'actions',
    align: 'end',
    cell: (line) => <Actions line={line} onEditPage={onEditPage} />,
  },
]

type CellProps = { line: ApplicationLine; onEditPage: EditPage }

function PageOrFault({ line, onEditPage }: CellProps) {
  const t = useT()
  const { fault, state, webPage, proposedPages, mayConfigure, kind } = line
  const [proposed] = proposedPages
  if (fault && state === 'failing')
    return (
      <span className="text-warn">{t(`applications:fault-${fault.state}`, { service: inline(fault.service) })}</span>
    )
  if (state !== 'running') return <span className="text-ink-3">{t(`applications:state-${state}`)}</span>
  if (webPage !== null) return <GuestWebLink guest={line} />
  if (proposed === undefined || !mayConfigure || kind !== 'compose') return null
  return (
    <button type="button" className="tap link-action text-start" onClick={() => onEditPage(line)}>
      {t('applications:confirmPage', { host: inline(linkHostOf(proposed)) })}
    </button>
  )
}

function Actions({ line, onEditPage }: CellProps) {
  const t = useT()
  const cluster = useClusterId()
  const router = useRouter()
  const { change } = useUrlSearch()
  const name = inline(line.name)
  const forbidden = t(line.guest.kind === 'lxc' ? 'applications:rootOnly' : 'guestUpdates:needsExec')
  const off = line.mayConfigure ? null : forbidden
  const open = () => change({ application: line.name })
  const items = [
    { label: t('applications:details'), onChoose: open },
    { label: t(line.webPage === null ? 'webPage:add' : 'webPage:edit'), off, onChoose: () => onEditPage(line) },
    ...(line.leftAlone === null
      ? [
          { label: t('applications:ifUpdateFails'), off, onChoose: open },
          {
            label: t('guestUpdates:schedule'),
            off,
            onChoose: () => void router.navigate(scheduleLink(cluster, line)),
          },
        ]
      : []),
  ]
  return (
    <span className="inline-flex items-center gap-3">
      {line.state === 'failing' && (
        <Link
          {...paths.diagnose(cluster, line.guest.id)}
          search={{ symptom: 'page' }}
          aria-label={t('applications:diagnoseName', { name })}
          className="tap link-action"
        >
          {t('actions:diagnose')}
        </Link>
      )}
      <UpdateLink line={line} />
      {line.kind === 'compose' && (
        <Menu size="small" label={t('applications:menuOf', { name })} groups={() => [{ items }]} />
      )}
    </span>
  )
}
