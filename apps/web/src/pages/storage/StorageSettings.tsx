import type { StorageRow } from '@steward/contracts'
import type { StorageConfig } from '@steward/pve-format'
import { useQuery } from '@tanstack/react-query'
import { pveQuery } from '../../api/index.ts'
import { NodeQueryBoundary, useClusterId } from '../../cluster/index.ts'
import { useT } from '../../messages/index.ts'
import { sanitizeInlineName, KeyValues, UntrustedText, Section } from '../../ui/index.ts'
import { storageAuditPermission } from './StorageChart.tsx'

const shown = [
  ['server', 'server'],
  ['export', 'share'],
  ['share', 'share'],
  ['datastore', 'share'],
  ['path', 'path'],
  ['pool', 'pool'],
  ['vgname', 'pool'],
  ['thinpool', 'pool'],
] as const

export function StorageSettings({ row }: { row: StorageRow }) {
  const t = useT()
  const cluster = useClusterId()
  const query = useQuery({ ...pveQuery(cluster, 'storageConfig', {}), staleTime: 60_000 })
  return (
    <Section label={t('storage:config')} small={t('storage:configSmall')}>
      <NodeQueryBoundary query={query} right={storageAuditPermission(row.storage)} node={sanitizeInlineName(row.node)}>
        {(all) => {
          const found = all.find(({ storage }) => storage === row.storage)
          return found ? <Settings found={found} /> : <p className="text-sm text-ink-2">{t('storage:noConfig')}</p>
        }}
      </NodeQueryBoundary>
    </Section>
  )
}

function Settings({ found }: { found: StorageConfig }) {
  const t = useT()
  const rows = shown.flatMap(([key, word]) => {
    const value = found[key]
    if (value === undefined || value === '') return []
    return [{ label: t(`storage:${word}`), value: <UntrustedText text={value} max={200} mono />, raw: key }]
  })
  const prune = found['prune-backups']
  const kept =
    prune === undefined || typeof prune === 'string'
      ? prune
      : Object.entries(prune)
          .map(([name, count]) => `${name}=${count}`)
          .join(', ')
  return (
    <KeyValues
      rows={[
        ...rows,
        ...(kept === undefined
          ? []
          : [{ label: t('storage:prune'), value: <UntrustedText text={kept} max={200} mono />, raw: 'prune-backups' }]),
        {
          label: t('storage:onlyNodes'),
          value: found.nodes === undefined ? t('storage:allNodes') : <UntrustedText text={found.nodes} max={200} />,
          raw: 'nodes',
        },
        ...(found.disable === 1 ? [{ label: t('storage:off'), value: t('storage:offYes'), raw: 'disable' }] : []),
      ]}
    />
  )
}
