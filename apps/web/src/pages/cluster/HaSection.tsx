import type { PveHaRow } from '@steward/pve-format'
import { useQuery } from '@tanstack/react-query'
import { Link } from '@tanstack/react-router'
import { useMemo } from 'react'
import { pveQuery } from '../../api/index.ts'
import { PveQueryBoundary, clusterAuditPermission, useClusterId } from '../../cluster/index.ts'
import { type T, useT } from '../../messages/index.ts'
import { paths } from '../../routes/index.ts'
import {
  type Column,
  DataTable,
  KeyValues,
  type StatusIconName,
  UntrustedText,
  Section,
  StatusLabel,
  type Tone,
} from '../../ui/index.ts'

export function HaSection() {
  const t = useT()
  const cluster = useClusterId()
  const ha = useQuery({ ...pveQuery(cluster, 'haStatus', {}), refetchInterval: 15_000 })
  const columns = useMemo(() => toColumns(t, cluster), [t, cluster])
  return (
    <Section label={t('cluster:ha')}>
      <PveQueryBoundary query={ha} right={clusterAuditPermission}>
        {(rows) => {
          const services = rows.filter(({ type }) => type === 'service')
          return (
            <>
              {services.length === 0 ? (
                <p className="text-sm text-ink-2">{t('cluster:haNone')}</p>
              ) : (
                <DataTable label={t('cluster:ha')} columns={columns} rows={services} keyOf={({ id }) => id} />
              )}
              <Managers rows={rows} />
            </>
          )
        }}
      </PveQueryBoundary>
    </Section>
  )
}

function Managers({ rows }: { rows: readonly PveHaRow[] }) {
  const t = useT()
  const said = (type: string) => rows.filter((row) => row.type === type).map((row) => row.status ?? '')
  const lines = [
    { label: t('cluster:haManager'), texts: said('master') },
    { label: t('cluster:haFencing'), texts: said('fencing') },
    { label: t('cluster:haAgents'), texts: said('lrm') },
  ].filter(({ texts }) => texts.length > 0)
  if (lines.length === 0) return null
  return (
    <div className="mt-4">
      <KeyValues
        rows={lines.map(({ label, texts }) => ({
          label,
          value: texts.slice(0, 40).map((text) => (
            <span key={text} className="block">
              <UntrustedText text={text} max={160} mono />
            </span>
          )),
        }))}
      />
    </div>
  )
}

const variants: Readonly<Record<string, { mark: StatusIconName; tone: Tone }>> = {
  started: { mark: 'run', tone: 'plain' },
  stopped: { mark: 'stop', tone: 'plain' },
  disabled: { mark: 'off', tone: 'plain' },
  ignored: { mark: 'off', tone: 'plain' },
  error: { mark: 'critical', tone: 'critical' },
  fence: { mark: 'critical', tone: 'critical' },
  recovery: { mark: 'warn', tone: 'warn' },
  freeze: { mark: 'frozen', tone: 'frozen' },
}
const moving = { mark: 'busy', tone: 'plain' } as const

function toColumns(t: T, cluster: string): Column<PveHaRow>[] {
  return [
    {
      id: 'resource',
      head: t('cluster:haResource'),
      width: '12rem',
      cell: ({ sid, id }) => {
        const vmid = /^(?:vm|ct):(\d+)$/.exec(sid ?? '')?.[1]
        const name = <UntrustedText text={sid ?? id} max={80} />
        return vmid === undefined ? name : <Link {...paths.guest(cluster, vmid)}>{name}</Link>
      },
    },
    {
      id: 'state',
      head: t('cluster:haState'),
      onPhone: 'below',
      cell: ({ state, crm_state: manager }) => {
        const word = state ?? manager ?? '?'
        return (
          <StatusLabel {...(variants[word] ?? moving)}>
            <UntrustedText text={word} max={40} />
          </StatusLabel>
        )
      },
    },
    {
      id: 'wanted',
      head: t('cluster:haWanted'),
      onPhone: 'never',
      cell: ({ request_state: requestedState }) => <UntrustedText text={requestedState ?? '–'} max={40} />,
    },
    {
      id: 'node',
      head: t('cluster:haNode'),
      onPhone: 'beside',
      cell: ({ node }) => <UntrustedText text={node ?? '–'} max={63} />,
    },
  ]
}
