import type { Certificate } from '@steward/pve-format'
import { useMemo } from 'react'
import { PveLinks } from '../../actions/index.ts'
import { serverNow } from '../../api/index.ts'
import { NodeQueryBoundary } from '../../cluster/index.ts'
import { formatDay } from '../../format/index.ts'
import { type T, useLocale, useT } from '../../messages/index.ts'
import { type Column, DataTable, UntrustedText, Section, StatusLabel } from '../../ui/index.ts'
import { certificateState } from './certificates.ts'
import { type NodeQueries, nodeAuditPermission } from './use-node-queries.ts'

export function CertificatesSection({ queries, node }: { queries: NodeQueries; node: string }) {
  const t = useT()
  const columns = useMemo(() => toColumns(t), [t])
  return (
    <Section label={t('node:certificates')}>
      <NodeQueryBoundary query={queries.certificates} right={nodeAuditPermission(node)} node={node}>
        {(certificates) => (
          <DataTable
            label={t('node:certificates')}
            columns={columns}
            rows={certificates}
            keyOf={({ filename }) => filename}
          />
        )}
      </NodeQueryBoundary>
      {queries.certificates.isFetched && <PveLinks tabs={['certificates']} node={node} />}
    </Section>
  )
}

function Left({ notAfter }: { notAfter: number | undefined }) {
  const t = useT()
  const { state, days } = certificateState(notAfter, serverNow())
  if (state === 'fine') return <>{t('node:certDays', { count: days })}</>
  const tone = ({ over: 'critical', soon: 'warn', unknown: 'unknown' } as const)[state]
  return (
    <StatusLabel mark={tone} tone={tone}>
      {t(`node:cert-${state}`)}
      {state === 'soon' && ` · ${t('node:certDays', { count: days })}`}
    </StatusLabel>
  )
}

function Until({ at }: { at: number | undefined }) {
  const { t, locale } = useLocale()
  return at === undefined ? null : (
    <span className="text-ink-3">{t('node:certUntil', { day: formatDay(at, locale) })}</span>
  )
}

const toColumns = (t: T): Column<Certificate>[] => [
  {
    id: 'file',
    head: t('node:certFile'),
    width: '13rem',
    cell: ({ filename }) => <UntrustedText text={filename} max={60} mono />,
  },
  {
    id: 'end',
    head: t('node:certEnd'),
    onPhone: 'beside',
    width: '11rem',
    cell: (certificate) => <Left notAfter={certificate.notafter} />,
  },
  {
    id: 'until',
    head: '',
    from: 'lg',
    onPhone: 'never',
    width: '11rem',
    cell: (certificate) => <Until at={certificate.notafter} />,
  },
  {
    id: 'subject',
    head: t('node:certSubject'),
    onPhone: 'below',
    cell: ({ subject }) => (
      <span className="text-ink-2">
        <UntrustedText text={subject ?? '?'} max={140} />
      </span>
    ),
  },
  {
    id: 'fingerprint',
    head: t('node:certFingerprint'),
    from: 'lg',
    onPhone: 'never',
    width: '15rem',
    cell: ({ fingerprint }) => (
      <span className="font-mono text-xs wrap-anywhere text-ink-3">
        <UntrustedText text={fingerprint ?? '?'} max={29} />
      </span>
    ),
  },
]
