import { reachOf } from '@steward/verdicts'
import { useQueries } from '@tanstack/react-query'
import { Link } from '@tanstack/react-router'
import type { ReactNode } from 'react'
import { pveQuery } from '../../api/index.ts'
import {
  groupStoragesByName,
  mergeSharedStorages,
  NodeStateText,
  usageFraction,
  useCluster,
  useClusterId,
  useGuests,
  useNodes,
  useFindingsBySubject,
  useStorages,
} from '../../cluster/index.ts'
import { useT } from '../../messages/index.ts'
import { paths } from '../../routes/index.ts'
import { sanitizeInlineName, MeterWithPercent, UntrustedText, sortRows, UnknownValue } from '../../ui/index.ts'

const byName = <Row extends { name: string }>(rows: readonly Row[]) => sortRows(rows, ({ name }) => name, false)

function Line({ name, children }: { name: ReactNode; children: ReactNode }) {
  return (
    <li className="grid grid-cols-[minmax(0,1fr)_minmax(0,1.2fr)] items-center gap-x-4 border-t border-line py-2">
      <span className="min-w-0 wrap-anywhere">{name}</span>
      <span className="min-w-0 text-end text-ink-2">{children}</span>
    </li>
  )
}

export function ComputeLines() {
  const t = useT()
  const cluster = useClusterId()
  const nodes = useNodes()
  const guests = useGuests()
  const findings = useFindingsBySubject()
  return (
    <ul className="text-sm">
      {byName(nodes.rows).map((node) => (
        <Line
          key={node.id}
          name={
            <>
              <Link {...paths.node(cluster, node.name)}>
                <UntrustedText text={node.name} max={63} />
              </Link>{' '}
              {reachOf(node).isMember && <span className="text-ink-3">{t('health:memory')}</span>}
            </>
          }
        >
          {reachOf(node).isMember ? (
            <MeterWithPercent
              {...findings.meter('memory', usageFraction(node.memory, node.memoryMax))}
              label={t('overview:memoryUsed', { node: sanitizeInlineName(node.name) })}
            />
          ) : (
            <NodeStateText node={node} />
          )}
        </Line>
      ))}
      <Line name={<Link {...paths.guests(cluster)}>{t('health:guests')}</Link>}>
        {guests.isLoading
          ? t('common:asking')
          : t('health:running', {
              count: guests.rows.filter(({ state }) => state === 'running').length,
              all: guests.rows.filter(({ template }) => !template).length,
            })}
      </Line>
    </ul>
  )
}

export function NetworkLines() {
  const t = useT()
  const cluster = useClusterId()
  const { clusterStatus } = useCluster()
  const nodes = byName(useNodes().rows.filter(({ ghost }) => !ghost))
  const read = useQueries({
    queries: nodes.map(({ name: node, ...row }) => ({
      ...pveQuery(cluster, 'nodeNetwork', { node }),
      enabled: reachOf(row).isMember,
      staleTime: 60_000,
    })),
  })
  return (
    <ul className="text-sm">
      <Line name={<Link {...paths.cluster(cluster, 'quorum')}>{t('shell:quorum')}</Link>}>
        {clusterStatus ? t(`cluster:head-${clusterStatus.quorum.state}`) : '…'}
      </Line>
      {nodes.map((node, at) => {
        const { name } = node
        const { data, error } = read[at] ?? {}
        const bridges = (data?.data ?? []).filter(({ type }) => type === 'bridge' || type === 'OVSBridge')
        return (
          <Line
            key={name}
            name={
              <Link {...paths.node(cluster, name)}>
                <UntrustedText text={name} max={63} />
              </Link>
            }
          >
            {!reachOf(node).isMember ? (
              <NodeStateText node={node} />
            ) : error ? (
              <UnknownValue why={t('common:failedTitle')} />
            ) : (
              bridges.map(({ iface, active }) => (
                <span key={iface} className="block">
                  <UntrustedText text={iface} max={40} /> {t(active === 1 ? 'node:linkUp' : 'node:linkDown')}
                </span>
              ))
            )}
          </Line>
        )
      })}
    </ul>
  )
}

export function StorageLines() {
  const t = useT()
  const cluster = useClusterId()
  const findings = useFindingsBySubject()
  return (
    <ul className="text-sm">
      {groupStoragesByName(mergeSharedStorages(useStorages().rows)).map((storage) => (
        <Line
          key={storage.id}
          name={
            <Link {...paths.storage(cluster, storage.node, storage.storage)}>
              <UntrustedText text={storage.storage} max={63} />
            </Link>
          }
        >
          <MeterWithPercent
            {...findings.meter('storage', storage.fraction)}
            isMinimum={!storage.isExact}
            label={t('health:used', { storage: sanitizeInlineName(storage.storage) })}
          />
        </Line>
      ))}
    </ul>
  )
}
