import type { PveConfigNode } from '@steward/pve-format'
import { useQuery } from '@tanstack/react-query'
import { useMemo, useState } from 'react'
import { pveQuery, useSession } from '../../api/index.ts'
import { PveQueryBoundary, clusterAuditPermission, useClusterId } from '../../cluster/index.ts'
import { useT } from '../../messages/index.ts'
import { Button, CodeLine, Disclosure, KeyValues, UntrustedText, Section } from '../../ui/index.ts'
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
  return (
    <div className="grid content-start gap-4">
      <Redundant nodes={nodes} />
      {editing ? (
        <LinksEditor rows={rows} />
      ) : (
        numbers.length > 0 &&
        signedIn && (
          <div>
            <Button onClick={() => setEditing(true)}>{t('quorum:linksEdit')}</Button>
          </div>
        )
      )}
      <Disclosure summary={t('quorum:linksDetails')}>
        <div className="grid gap-4">
          <TotemLines />
          <div className="text-sm text-ink-2">
            {t('quorum:linksLook')}
            <CodeLine command="corosync-cfgtool -s" />
          </div>
        </div>
      </Disclosure>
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
