import type { QuorumStatus, QuorumView } from '@steward/contracts'
import { useMemo } from 'react'
import { formatClock } from '../../format/index.ts'
import { type T, useT } from '../../messages/index.ts'
import { type Column, DataTable, UntrustedText, Section, sortRows, StatusLabel } from '../../ui/index.ts'

/** One column for each node while they fit. With more nodes, only the missing ones are named. */
const columnsUpTo = 5

export function ViewsSection({ quorum }: { quorum: QuorumStatus }) {
  const t = useT()
  const names = useMemo(() => quorum.votes.map(({ node }) => node), [quorum.votes])
  const columns = useMemo(() => toColumns(names, t), [names, t])
  const views = useMemo(() => sortRows(quorum.views, ({ node }) => node, false), [quorum.views])
  return (
    <Section label={t('quorum:believes')} small={t('quorum:believesSmall')}>
      {quorum.views.length === 0 ? (
        <p className="text-sm text-ink-2">{t('quorum:noViews')}</p>
      ) : (
        <DataTable
          label={t('quorum:believes')}
          columns={columns}
          rows={views}
          keyOf={({ node }) => node}
          isOld={({ quorate }) => quorate === null}
        />
      )}
    </Section>
  )
}

function toColumns(names: readonly string[], t: T): Column<QuorumView>[] {
  return [
    { id: 'asked', head: t('quorum:asked'), width: '9rem', cell: ({ node }) => <UntrustedText text={node} max={63} /> },
    ...(names.length <= columnsUpTo ? names.map((name) => nodeColumn(name, t)) : [countColumn(names, t)]),
    {
      id: 'missing',
      head: names.length <= columnsUpTo ? t('quorum:sees') : t('quorum:missing'),
      onPhone: 'below',
      cell: (view) => <Missing view={view} names={names} t={t} />,
    },
    { id: 'says', head: t('quorum:says'), onPhone: 'beside', cell: (view) => <Says view={view} t={t} /> },
    {
      id: 'read',
      head: t('quorum:readAt'),
      onPhone: 'never',
      align: 'end',
      cell: ({ readAt }) => <span className="text-ink-2">{readAt === null ? '–' : formatClock(readAt, true)}</span>,
    },
  ]
}

const nodeColumn = (name: string, t: T): Column<QuorumView> => ({
  id: `sees ${name}`,
  head: name.slice(0, 24),
  onPhone: 'never',
  cell: ({ node, online }) => {
    if (online === null) return <span className="text-ink-3">?</span>
    if (node === name) return <StatusLabel mark="run">{t('quorum:itself')}</StatusLabel>
    if (online.includes(name)) return <StatusLabel mark="ok">{t('quorum:seen')}</StatusLabel>
    return (
      <StatusLabel mark="critical" tone="critical">
        {t('quorum:notHeard')}
      </StatusLabel>
    )
  },
})

const countColumn = (names: readonly string[], t: T): Column<QuorumView> => ({
  id: 'count',
  head: t('quorum:sees'),
  onPhone: 'never',
  cell: ({ online }) =>
    online === null ? (
      <span className="text-ink-3">?</span>
    ) : (
      t('quorum:seesCount', { seen: online.length, all: names.length })
    ),
})

function Missing({ view, names, t }: { view: QuorumView; names: readonly string[]; t: T }) {
  if (view.online === null)
    return (
      <StatusLabel mark="unknown" tone="unknown">
        {t(`quorum:notAsked-${view.notAsked ?? 'failed'}`)}
      </StatusLabel>
    )
  const missing = names.filter((name) => !view.online?.includes(name))
  const seen = t('quorum:seesCount', { seen: names.length - missing.length, all: names.length })
  if (names.length <= columnsUpTo || missing.length === 0) return <span className="text-ink-2">{seen}</span>
  return (
    <span className="text-critical">
      <UntrustedText text={missing.join(', ')} max={200} />
    </span>
  )
}

function Says({ view, t }: { view: QuorumView; t: T }) {
  if (view.quorate === null) return <span className="text-ink-3">{t('notKnown')}</span>
  if (view.quorate) return t('quorum:saysQuorum')
  return <span className="text-critical font-medium">{t('quorum:saysNoQuorum')}</span>
}
