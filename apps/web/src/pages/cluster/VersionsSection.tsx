import type { NodeRow } from '@steward/contracts'
import { Link } from '@tanstack/react-router'
import { useMemo } from 'react'
import { ClusterFrame, Uptime, useClusterId, useNodes } from '../../cluster/index.ts'
import { type T, useT } from '../../messages/index.ts'
import { paths } from '../../routes/index.ts'
import { type Column, DataTable, UntrustedText, Section, sortRows } from '../../ui/index.ts'

/** The versions of all nodes side by side: in one cluster they should be the same. */
export function VersionsSection() {
  const t = useT()
  const cluster = useClusterId()
  const nodes = useNodes()
  const columns = useMemo(() => toColumns(t, cluster), [t, cluster])
  const rows = useMemo(() => sortRows(nodes.rows, ({ name }) => name, false), [nodes.rows])
  const versions = new Set(rows.flatMap(({ version }) => (version === null ? [] : [version])))
  const small = versions.size === 0 ? null : t(versions.size > 1 ? 'cluster:versionsDiffer' : 'cluster:versionsSame')
  return (
    <Section label={t('cluster:versions')} small={small}>
      <ClusterFrame source={nodes}>
        <DataTable label={t('cluster:versions')} columns={columns} rows={rows} keyOf={({ id }) => id} />
      </ClusterFrame>
    </Section>
  )
}

const orUnknown = (text: string | null, max = 80) =>
  text === null ? <span className="text-ink-3">?</span> : <UntrustedText text={text} max={max} />

function toColumns(t: T, cluster: string): Column<NodeRow>[] {
  return [
    {
      id: 'node',
      head: t('cluster:node'),
      width: '9rem',
      cell: ({ name }) => (
        <Link {...paths.node(cluster, name)}>
          <UntrustedText text={name} max={63} />
        </Link>
      ),
    },
    { id: 'pve', head: 'PVE', onPhone: 'beside', cell: ({ version }) => orUnknown(version) },
    { id: 'kernel', head: t('cluster:kernel'), onPhone: 'below', cell: ({ kernel }) => orUnknown(kernel) },
    { id: 'cpu', head: t('cluster:processor'), onPhone: 'never', cell: ({ cpuModel }) => orUnknown(cpuModel) },
    { id: 'address', head: t('cluster:address'), onPhone: 'never', cell: ({ address }) => orUnknown(address) },
    {
      id: 'votes',
      head: t('cluster:votes'),
      onPhone: 'never',
      align: 'end',
      cell: ({ votes }) => votes ?? <span className="text-ink-3">–</span>,
    },
    {
      id: 'up',
      head: t('cluster:upFor'),
      onPhone: 'never',
      align: 'end',
      cell: ({ startedAt }) => <Uptime since={startedAt} />,
    },
  ]
}
