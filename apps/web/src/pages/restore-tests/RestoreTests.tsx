import type { GuestRow, RestoreTestRow } from '@steward/contracts'
import { Link } from '@tanstack/react-router'
import { ClusterFrame, useClusterId, useGuests } from '../../cluster/index.ts'
import { formatDateTime, formatDuration } from '../../format/index.ts'
import { useLocale, useT } from '../../messages/index.ts'
import { paths } from '../../routes/index.ts'
import { confirmRun, TestTokenSetUp, toPlanSearch, useOfferedRunbooks } from '../../runs/index.ts'
import {
  Button,
  ButtonLink,
  type Column,
  DataTable,
  EmptyState,
  Loading,
  Notice,
  sanitizeInlineName,
  Section,
  StatusLabel,
  UntrustedText,
  WithRunStrings,
} from '../../ui/index.ts'
import { TestButton } from './TestButton.tsx'
import { TestDetails } from './TestDetails.tsx'
import { TestToken } from './TestToken.tsx'
import { useRestoreTests } from './use-restore-tests.ts'

type Row = { guest: GuestRow; tests: readonly RestoreTestRow[]; run: number | null }

export const RestoreTests = () => (
  <WithRunStrings fallback={<Loading rows={6} />}>
    <Content />
  </WithRunStrings>
)

const lacksBackup = ({ lastBackup }: GuestRow): boolean => lastBackup?.at === null

/** Failures first, then tested guests, the newest on top. Guests with nothing to test come last. */
function rankOf({ guest, tests: [last], run }: Row): number {
  if (last?.result === 'failed') return Number.MAX_SAFE_INTEGER
  if (run !== null) return Number.MAX_SAFE_INTEGER - 1
  return last?.at ?? (lacksBackup(guest) ? -1 : 0)
}

function Content() {
  const t = useT()
  const cluster = useClusterId()
  const source = useRestoreTests()
  const { data, testsOf } = source
  const mayTest = useOfferedRunbooks().has('restore-test')
  const columns = useColumns()
  const rows = useGuests()
    .rows.map((guest): Row => {
      const run = data?.running?.vmid === guest.vmid ? data.running.run : null
      return { guest, tests: testsOf(guest.vmid), run }
    })
    .toSorted((a, b) => rankOf(b) - rankOf(a) || (a.guest.name ?? '').localeCompare(b.guest.name ?? ''))
  return (
    <ClusterFrame source={source}>
      <div className="grid grid-cols-1 gap-4 pt-4">
        <div className="flex flex-wrap items-start justify-between gap-3">
          <p className="max-w-[78ch] text-sm text-ink-2">{t('restoreTests:lead')}</p>
          {mayTest && (
            <ButtonLink icon="calendar" {...paths.scheduleForm(cluster, { action: 'restore-test' })}>
              {t('restoreTests:schedule')}
            </ButtonLink>
          )}
        </div>
        {data?.leftovers.map((vmid) => (
          <Leftover key={vmid} vmid={vmid} />
        ))}
        {rows.length === 0 ? (
          <EmptyState title={t('restoreTests:noGuests')} />
        ) : (
          <DataTable
            label={t('shell:tab-tests')}
            columns={columns}
            rows={rows}
            keyOf={({ guest }) => guest.id}
            arranged
          />
        )}
      </div>
      <Section label={t('restoreTests:token')}>{data?.isSetUp ? <TestToken /> : <TestTokenSetUp />}</Section>
    </ClusterFrame>
  )
}

function Leftover({ vmid }: { vmid: number }) {
  const t = useT()
  const cluster = useClusterId()
  const params = { vmid: String(vmid) }
  const stop = t('restoreTests:leftoverStop', params)
  return (
    <Notice tone="warn">
      <p>{t('restoreTests:leftover', params)}</p>
      <p className="flex flex-wrap gap-2 pt-2">
        <ButtonLink
          size="small"
          {...paths.planRun(cluster, toPlanSearch({ runbook: 'guest-delete', input: { vmid } }))}
        >
          {t('restoreTests:leftoverRemove', params)}
        </ButtonLink>
        <Button
          size="small"
          onClick={() => confirmRun(cluster, { runbook: 'guest-power', input: { vmid, action: 'stop' } }, stop)}
        >
          {stop}
        </Button>
      </p>
    </Notice>
  )
}

function useColumns(): Column<Row>[] {
  const { t, locale } = useLocale()
  const cluster = useClusterId()
  const timeOf = (at: number | null | undefined) => (at ? formatDateTime(at, locale) : null)
  return [
    {
      id: 'guest',
      head: t('cluster:guest'),
      cell: ({ guest: { id, name } }) => (
        <Link {...paths.guest(cluster, id, 'backups')} data-apart className="tap">
          <UntrustedText text={name ?? id} max={63} />{' '}
          <span className="text-xs font-normal text-ink-3">{name !== null && id}</span>
        </Link>
      ),
    },
    {
      id: 'result',
      head: t('restoreTests:result'),
      onPhone: 'below',
      width: '45%',
      cell({ guest, tests, run }) {
        const [last] = tests
        if (run !== null)
          return (
            <Link {...paths.run(cluster, run)} className="link tap">
              <StatusLabel mark="busy">{t('restoreTests:running')}</StatusLabel>
            </Link>
          )
        if (!last)
          return (
            <span className="text-ink-3">{t(lacksBackup(guest) ? 'restoreTests:noBackup' : 'restoreTests:never')}</span>
          )
        return <TestDetails name={sanitizeInlineName(guest.name ?? guest.id, 63)} tests={tests} />
      },
    },
    { id: 'when', head: t('restoreTests:when'), onPhone: 'below', cell: ({ tests }) => timeOf(tests[0]?.at) },
    {
      id: 'backup',
      head: t('restoreTests:backup'),
      from: 'lg',
      onPhone: 'never',
      cell: ({ tests }) => timeOf(tests[0]?.backupAt),
    },
    {
      id: 'duration',
      head: t('restoreTests:duration'),
      from: 'md',
      onPhone: 'never',
      cell: ({ tests: [last] }) =>
        typeof last?.durationSec === 'number' && formatDuration(last.durationSec, locale, true),
    },
    {
      id: 'actions',
      head: t('actions:all'),
      headCell: <span className="sr-only">{t('actions:all')}</span>,
      onPhone: 'actions',
      align: 'end',
      cell: ({ guest }) => !lacksBackup(guest) && <TestButton guest={guest} />,
    },
  ]
}
