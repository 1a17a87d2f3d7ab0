import { useLayoutEffect, useMemo, useRef, useState } from 'react'
import type { ClusterData } from '../cluster/index.ts'
import { useT } from '../messages/index.ts'
import { EmptyState, Section, Segmented } from '../ui/index.ts'
import { ClusterMap } from './ClusterMap.tsx'
import { MapTable } from './MapTable.tsx'

/** The cluster as a map, or as an equivalent table. */
export function MapSection({ clusterData }: { clusterData: ClusterData }) {
  const t = useT()
  const [view, setView] = useState<'map' | 'table'>('map')
  const { ref, width } = useWidth()
  const busy = useMemo(
    () =>
      new Set(
        clusterData.tasks.flatMap((task) => (task.state === 'running' && !task.unconfirmed ? [task.subject] : [])),
      ),
    [clusterData.tasks],
  )
  const options = [
    { value: 'map', label: t('overview:mapMap') },
    { value: 'table', label: t('overview:mapTable') },
  ] as const
  return (
    <Section
      label={t('overview:map')}
      action={<Segmented label={t('overview:mapSwitch')} value={view} options={options} onChange={setView} />}
    >
      <div ref={ref} className="min-h-32">
        {clusterData.nodes.length === 0 && <EmptyState title={t('overview:mapNone')} />}
        {clusterData.nodes.length > 0 && view === 'table' && <MapTable clusterData={clusterData} />}
        {clusterData.nodes.length > 0 && view === 'map' && width > 0 && (
          <ClusterMap clusterData={clusterData} busy={busy} width={width} />
        )}
      </div>
    </Section>
  )
}

/** The width of an element, measured before the first paint and whenever it changes. */
function useWidth() {
  const ref = useRef<HTMLDivElement>(null)
  const [width, setWidth] = useState(0)
  useLayoutEffect(() => {
    const element = ref.current
    if (!element) return undefined
    const measure = () => setWidth(Math.floor(element.clientWidth))
    measure()
    const observer = new ResizeObserver(measure)
    observer.observe(element)
    return () => observer.disconnect()
  }, [])
  return { ref, width }
}
