import type { PveConfigNode } from '@steward/pve-format'
import { useQuery } from '@tanstack/react-query'
import { useMemo, useState } from 'react'
import { pveQuery, useSession } from '../../api/index.ts'
import { PveQueryBoundary, clusterAuditPermission, useClusterId } from '../../cluster/index.ts'
import { type T, useT } from '../../messages/index.ts'
import { Button, CodeLine, type Column, DataTable, KeyValues, UntrustedText, Section } from '../../ui/index.ts'
import { type LinkedNode, corosyncLinksOf, linkRedundancyOf } from './links.ts'
import { LinksEditor } from './LinksEditor.tsx'
import { listNames } from './names.ts'
import { Remark } from './Remark.tsx'

/** The configured addresses of the nodes for each other. PVE's API does not report the state of these links. */
export function LinksSection() {
  const t = useT()
  const cluster = useClusterId()
  const nodes = useQuery({ ...pveQuery(cluster, 'clusterNodes', {}), staleTime: 60_000 })
  return (
    <Section label={t('quorum:links')} small={t('quorum:linksSmall')}>
      <PveQueryBoundary query={nodes} right={clusterAuditPermission}>
        {(rows) => <Links rows={rows} />}
      </PveQueryBoundary>
    </Section>
  )
}

function Links({ rows }: { rows: readonly PveConfigNode[] }) {
  const t = useT()
  const signedIn = useSession()?.session?.mode === 'signed-in'
  const [editing, setEditing] = useState(false)
  const { nodes, numbers } = useMemo(() => corosyncLinksOf(rows), [rows])
  const columns = useMemo(() => toColumns(numbers, t), [numbers, t])
  return (
    <div className="grid content-start gap-4">
      <Redundant nodes={nodes} />
      {editing ? (
        <LinksEditor rows={rows} />
      ) : (
        numbers.length > 0 && (
          <>
            <DataTable label={t('quorum:links')} columns={columns} rows={nodes} keyOf={({ node }) => node} />
            {signedIn && (
              <div>
                <Button onClick={() => setEditing(true)}>{t('quorum:linksEdit')}</Button>
              </div>
            )}
          </>
        )
      )}
      <TotemLines />
      <div className="text-sm text-ink-2">
        {t('quorum:linksLook')}
        <CodeLine command="corosync-cfgtool -s" />
      </div>
    </div>
  )
}

function Redundant({ nodes }: { nodes: readonly LinkedNode[] }) {
  const t = useT()
  const redundancy = linkRedundancyOf(nodes)
  switch (redundancy.kind) {
    case 'none':
      return (
        <Remark mark="unknown" tone="unknown">
          {t('quorum:linksNone')}
        </Remark>
      )
    case 'one':
      return <Remark mark="notice">{t('quorum:linksOne')}</Remark>
    case 'many':
      return <Remark mark="ok">{t('quorum:linksMany', { count: redundancy.count })}</Remark>
    case 'uneven':
      return <Remark mark="notice">{t('quorum:linksUneven', { names: listNames(redundancy.fewer) })}</Remark>
  }
}

function toColumns(numbers: readonly number[], t: T): Column<LinkedNode>[] {
  return [
    { id: 'node', head: t('cluster:node'), width: '12rem', cell: ({ node }) => <UntrustedText text={node} max={63} /> },
    {
      id: 'id',
      head: t('quorum:nodeId'),
      width: '5rem',
      onPhone: 'never',
      cell: ({ id }) => <UntrustedText text={id} max={12} />,
    },
    ...numbers.map((number): Column<LinkedNode> => ({
      id: `link ${number}`,
      head: t('quorum:link', { number }),
      onPhone: number === 0 ? 'beside' : 'below',
      cell: ({ links }) => {
        const address = links.get(number)
        return address === undefined ? (
          <span className="text-ink-3">–</span>
        ) : (
          <UntrustedText text={address} max={80} mono />
        )
      },
    })),
  ]
}

function TotemLines() {
  const t = useT()
  const cluster = useClusterId()
  const totem = useQuery({ ...pveQuery(cluster, 'clusterTotem', {}), staleTime: 60_000 })
  return (
    <PveQueryBoundary query={totem} right={clusterAuditPermission}>
      {(data) => {
        const lines = [
          { label: t('quorum:configVersion'), raw: 'config_version', text: data?.config_version },
          { label: t('quorum:encrypted'), raw: 'secauth', text: data?.secauth },
          { label: t('quorum:linkMode'), raw: 'link_mode', text: data?.link_mode },
        ]
        return (
          <KeyValues
            rows={lines.map(({ label, raw, text }) => ({
              label,
              raw,
              value:
                text === undefined ? (
                  <span className="text-ink-3">?</span>
                ) : (
                  <UntrustedText text={String(text)} max={40} />
                ),
            }))}
          />
        )
      }}
    </PveQueryBoundary>
  )
}
