import { useQuery, useQueryClient } from '@tanstack/react-query'
import { useEffect, useRef } from 'react'
import { pveQuery } from '../../api/index.ts'
import {
  clusterAuditPermission,
  PveQueryBoundary,
  resourceQuery,
  resourcesOn,
  useClusterId,
  useGuests,
  useNodes,
} from '../../cluster/index.ts'
import { useAfterChanges, useOpenEditor } from '../../inline-run/index.ts'
import { useT } from '../../messages/index.ts'
import { FoldedSection, Loading, WithRunStrings } from '../../ui/index.ts'
import { ResourceList, Row } from '../resources/index.ts'
import { HaNodes } from './HaNodes.tsx'

export function HaTab() {
  const t = useT()
  const cluster = useClusterId()
  const status = useQuery({ ...pveQuery(cluster, 'haStatus', {}), refetchInterval: 15_000 })
  useAfterChanges(['ha'], () => void status.refetch())
  const resources = useQuery(resourceQuery(cluster, 'ha'))
  const rules = useQuery(resourceQuery(cluster, 'ha-rule'))
  const guests = useGuests().rows
  const nodes = useNodes().rows
  useRefreshedLists(
    JSON.stringify([
      guests.flatMap(({ id, node, state, ha }) => (ha === null ? [] : [id, node, state, ha])),
      nodes.map(({ state, maintenance }) => [state, maintenance]),
    ]),
  )
  const managed = new Set(resources.data?.rows.flatMap((row) => row.guests))
  const count = guests.filter(({ template, vmid }) => !template && !managed.has(vmid)).length
  return (
    <WithRunStrings fallback={<Loading />}>
      <ResourceList kind="ha" />
      {resources.data && rules.isFetched && (
        <>
          {count > 0 && (
            <div className="-mt-7 pb-4">
              <FoldedSection label={t('system:unmanaged', { count })} small={t('system:unmanagedSmall')}>
                <UnmanagedGuests total={count} />
              </FoldedSection>
            </div>
          )}
          <ResourceList kind={rules.data?.absent ? 'ha-group' : 'ha-rule'} />
          <PveQueryBoundary query={status} right={clusterAuditPermission}>
            {(rows) => <HaNodes rows={rows} />}
          </PveQueryBoundary>
        </>
      )}
    </WithRunStrings>
  )
}

/** HA acts without a run, so its lists are read again whenever the live state of its guests and nodes changes. */
function useRefreshedLists(state: string): void {
  const cluster = useClusterId()
  const client = useQueryClient()
  const seen = useRef(state)
  useEffect(() => {
    if (seen.current === state) return
    seen.current = state
    for (const kind of resourcesOn('cluster/ha'))
      void client.invalidateQueries({ queryKey: resourceQuery(cluster, kind).queryKey })
  }, [client, cluster, state])
}

function UnmanagedGuests({ total }: { total: number }) {
  const t = useT()
  const editor = useOpenEditor()
  const query = useQuery({
    ...resourceQuery(useClusterId(), 'ha', 'unmanaged'),
    refetchOnMount: 'always',
    select: (data) => ({ data }),
  })
  useAfterChanges(['ha'], () => void query.refetch())
  return (
    <PveQueryBoundary query={query} right={clusterAuditPermission}>
      {({ rows }) => (
        <>
          <ul>
            {rows
              .toSorted((a, b) => Number(b.state?.mark === 'ok') - Number(a.state?.mark === 'ok'))
              .map((row) => (
                <Row key={row.id} kind="ha" row={row} editor={editor} hasProblem={false} />
              ))}
          </ul>
          {rows.length < total && (
            <p className="pt-2 text-ink-3">{t('system:unmanagedMore', { shown: rows.length })}</p>
          )}
        </>
      )}
    </PveQueryBoundary>
  )
}
