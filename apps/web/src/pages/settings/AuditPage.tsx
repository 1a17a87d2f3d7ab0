import type { AuditLine, AuditRow } from '@steward/contracts'
import { useInfiniteQuery, useQuery } from '@tanstack/react-query'
import { Link } from '@tanstack/react-router'
import { useDeferredValue, useState } from 'react'
import { api, toApiError } from '../../api/index.ts'
import { ClusterFrame } from '../../cluster/index.ts'
import { formatDateTime } from '../../format/index.ts'
import { type T, useLocale } from '../../messages/index.ts'
import { paths } from '../../routes/index.ts'
import { translateRunMessage } from '../../runs/index.ts'
import {
  Button,
  type Column,
  DataTable,
  EmptyState,
  FilterBar,
  Disclosure,
  Loading,
  type StatusIconName,
  PageHead,
  UntrustedText,
  WithRunStrings,
  SearchBox,
  Section,
  StatusLabel,
  type Tone,
  saveAs,
} from '../../ui/index.ts'
import { displayedOutcome } from './audit-outcome.ts'
import { SettingsCrumbs } from './SettingsCrumbs.tsx'

const drawn = {
  done: { mark: 'ok', tone: 'plain' },
  failed: { mark: 'critical', tone: 'critical' },
  refused: { mark: 'warn', tone: 'warn' },
} as const satisfies Record<AuditRow['outcome'], { mark: StatusIconName; tone: Tone }>

const known = [
  'connection-created',
  'connection-changed',
  'connection-removed',
  'certificate-confirmed',
  'reading-by-sign-in',
  'reader-made',
  'token-pasted',
  'backup-token-created',
  'backup-token-removed',
  'rules-changed',
  'backup-file-download',
  'finding-snoozed',
  'finding-on-purpose',
  'finding-reopened',
  'finding-seen',
  'ups-saved',
  'ups-removed',
  'ups-action',
  'incident-seen',
  'channel-set-up',
  'channel-host-key',
  'channel-proof',
  'channel-removed',
  'channel-script',
  'tokens-extended',
  'token-renewed',
  'backup-made',
  'nightly-backup-set',
  'nightly-backup-disabled',
  'history-limit-set',
  'key-replaced',
  'data-rolled-back',
  'sessions-ended',
  'notification-target-saved',
  'notification-target-removed',
  'notification-target-tested',
  'brought-along-told',
  'board-saved',
  'board-removed',
  'board-embed-confirmed',
  'board-embed-removed',
  'board-device-approved',
  'board-device-removed',
  'freeze',
  'thaw',
  'run-root-sign-in',
  'run-decided-cancel',
  'run-decided-retry',
  'run-decided-undo',
  'run-decided-give-up',
  'run-decided-take-over',
] as const
/** A newer server may log actions that this page has no label for; they are shown as they are. */
const isKnown = (action: string): action is (typeof known)[number] => known.some((word) => word === action)

function whatOf(t: T, { action, cluster, run }: AuditLine) {
  const title = run && cluster !== null && (
    <Link {...paths.run(cluster, run.id)}>{translateRunMessage(t, run.title)}</Link>
  )
  if (isKnown(action))
    return (
      <>
        {t(`settings:action-${action}`)}
        {title && <>: {title}</>}
      </>
    )
  if (title) return title
  if (action.startsWith('run-')) return t('settings:action-run', { runbook: action.slice('run-'.length) })
  return <UntrustedText text={action} max={60} />
}

const columnsOf = (t: T, when: (at: number) => string): Column<AuditLine>[] => [
  {
    id: 'what',
    head: t('settings:auditWhat'),
    cell: (row) => (
      <>
        {whatOf(t, row)}
        {row.detail !== '' && (
          <p className="text-sm text-ink-2 font-normal">
            <UntrustedText text={row.detail} max={200} />
          </p>
        )}
        {row.calls.length > 0 && <Calls calls={row.calls} />}
      </>
    ),
  },
  {
    id: 'outcome',
    head: t('settings:auditOutcome'),
    onPhone: 'beside',
    width: '9rem',
    cell: (row) => <StatusLabel {...drawn[row.outcome]}>{t(`settings:outcome-${displayedOutcome(row)}`)}</StatusLabel>,
  },
  {
    id: 'who',
    head: t('settings:auditWho'),
    onPhone: 'below',
    cell: ({ user, address }) => (
      <>
        <UntrustedText text={user} max={80} />{' '}
        <span className="text-ink-3">{t('settings:auditFrom', { address })}</span>
      </>
    ),
  },
  { id: 'when', head: t('settings:auditWhen'), onPhone: 'below', width: '9rem', cell: ({ at }) => when(at) },
]

function Calls({ calls }: { calls: AuditRow['calls'] }) {
  const { t } = useLocale()
  return (
    <Disclosure summary={<span className="font-normal">{t('settings:auditCalls', { count: calls.length })}</span>}>
      {calls.map((call, index) => (
        // oxlint-disable-next-line react/no-array-index-key -- the calls of one entry never change
        <p key={index} className="text-sm font-normal">
          <UntrustedText text={`${call.method} ${call.path} · ${call.status ?? '–'} ${call.result}`} max={300} mono />
        </p>
      ))}
    </Disclosure>
  )
}

export function AuditPage() {
  const { t, locale } = useLocale()
  const [searchText, setSearchText] = useState('')
  const text = useDeferredValue(searchText.trim())
  const query = useInfiniteQuery({
    queryKey: ['listAudit', text],
    queryFn: ({ pageParam, signal }) =>
      api.listAudit(
        { query: { ...(pageParam !== null && { before: pageParam }), ...(text !== '' && { text }) } },
        signal,
      ),
    initialPageParam: null as number | null,
    getNextPageParam: (page) => page.at(-1)?.seq ?? null,
  })
  const rows = query.data?.pages.flat() ?? []
  const source = {
    isLoading: query.isPending,
    error: query.data === undefined && query.error ? toApiError(query.error) : null,
    again: () => void query.refetch(),
  }
  return (
    <>
      <SettingsCrumbs />
      <PageHead title={t('settings:audit')} lead={t('settings:auditChain')} />
      <Section label={t('settings:audit')} small={t('settings:auditAbout')} heavy>
        <FilterBar>
          <SearchBox
            searchText={searchText}
            onSearch={setSearchText}
            placeholder={t('settings:auditSearch')}
            label={t('settings:auditSearchLabel')}
          />
          <SaveButton text={text} />
        </FilterBar>
        <ClusterFrame source={source}>
          {rows.length === 0 ? (
            <EmptyState title={t(text === '' ? 'settings:auditEmpty' : 'settings:auditNoMatch')} />
          ) : (
            <WithRunStrings fallback={<Loading rows={rows.length} />}>
              <DataTable
                label={t('settings:audit')}
                columns={columnsOf(t, (at) => formatDateTime(at, locale))}
                rows={rows}
                keyOf={({ seq }) => String(seq)}
              />
            </WithRunStrings>
          )}
          {query.hasNextPage && (
            <p className="flex flex-wrap items-center gap-2 mt-4">
              <Button busy={query.isFetchingNextPage} onClick={() => void query.fetchNextPage()}>
                {t('settings:auditOlder')}
              </Button>
            </p>
          )}
        </ClusterFrame>
      </Section>
      <ChainSection />
    </>
  )
}

/** Downloads all matching entries, not only those on screen. */
function SaveButton({ text }: { text: string }) {
  const { t } = useLocale()
  const [state, setState] = useState<'idle' | 'busy' | 'failed'>('idle')
  const save = async () => {
    setState('busy')
    setState(
      await saveAudit(text).then(
        () => 'idle' as const,
        () => 'failed' as const,
      ),
    )
  }
  return (
    <>
      <Button busy={state === 'busy'} onClick={() => void save()}>
        {t('settings:auditSave')}
      </Button>
      {state === 'failed' && (
        <span className="text-sm" role="alert">
          {t('settings:auditSaveFailed')}
        </span>
      )}
    </>
  )
}

/** The proof that no line was removed or changed. The server computes it on request. */
function ChainSection() {
  const { t } = useLocale()
  const check = useQuery({
    queryKey: ['checkAudit'],
    queryFn: ({ signal }) => api.checkAudit({}, signal),
    enabled: false,
  })
  const { data } = check
  return (
    <Section label={t('settings:chain')} small={t('settings:chainAbout')}>
      {data && (
        <p className="text-sm">
          {data.firstBroken === null ? (
            <StatusLabel mark="ok">{t('settings:chainHolds', { count: data.rows })}</StatusLabel>
          ) : (
            <StatusLabel mark="critical" tone="critical">
              {t('settings:chainBroken', { seq: data.firstBroken })}
            </StatusLabel>
          )}
        </p>
      )}
      {data?.last && (
        <p className="text-sm text-ink-2">
          {t('settings:chainLast', { seq: data.last.seq })} <code>{data.last.hash}</code>
        </p>
      )}
      {check.error && <p className="text-sm">{t('settings:chainFailed')}</p>}
      <p className="flex flex-wrap items-center gap-2">
        <Button busy={check.isFetching} onClick={() => void check.refetch()}>
          {t('settings:chainCheck')}
        </Button>
      </p>
    </Section>
  )
}

/** Fetches every entry that contains the search text and saves them as JSON lines, oldest first, with their hashes. */
async function saveAudit(text: string): Promise<void> {
  const rows: AuditRow[] = []
  for (let before: number | undefined; ; before = rows.at(-1)?.seq) {
    const page = await api.listAudit({
      query: { ...(before !== undefined && { before }), ...(text !== '' && { text }) },
    })
    rows.push(...page)
    if (page.length === 0 || rows.at(-1)?.seq === 1) break
  }
  const lines = rows.toReversed().map((row) => JSON.stringify(row))
  saveAs('steward-audit.jsonl', `${lines.join('\n')}\n`)
}
