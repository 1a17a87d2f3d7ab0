import type { MeterKind, NodeRow, StorageRow } from '@steward/contracts'
import { usageRatio } from '@steward/pve-format'
import { useQuery } from '@tanstack/react-query'
import type { ReactNode } from 'react'
import { apiQuery } from '../../api/index.ts'
import { usageFraction, useClusterId, useFindingsBySubject } from '../../cluster/index.ts'
import { percentQuantity } from '../../format/index.ts'
import { useT } from '../../messages/index.ts'
import { cx, QuantityText, sanitizeInlineName, Meter, Sparkline } from '../../ui/index.ts'

// Missing data is drawn as one hatched gap, not as an empty line.
const unread = [null, null]

/** `isWide`: the only node, whose three loads are aligned with its three columns of guests. */
type Props = { node: NodeRow; storages: readonly StorageRow[]; isWide: boolean }

/** CPU, memory, and the fullest of the node's own storages for guests. */
export function NodeLoads({ node, storages, isWide }: Props) {
  const t = useT()
  const cluster = useClusterId()
  const { meter } = useFindingsBySubject()
  const { data: history } = useQuery({ ...apiQuery('readLoad', { params: { cluster } }), staleTime: 240_000 })
  const name = sanitizeInlineName(node.name)
  const memory = usageFraction(node.memory, node.memoryMax)
  const [disk] = storages
    .filter(
      (row) =>
        row.node === node.name && !row.shared && row.content.some((kind) => kind === 'images' || kind === 'rootdir'),
    )
    .toSorted((a, b) => (usageRatio(b) ?? 0) - (usageRatio(a) ?? 0))
  const diskName = disk ? sanitizeInlineName(disk.storage, 32) : t('overview:rootDisk')
  const diskKind = disk ? 'storage' : 'root'
  const filled = disk ? (disk.unknown === null ? usageRatio(disk) : null) : usageFraction(node.rootUsed, node.rootMax)
  return (
    <div
      className={cx(
        'mt-1.5 mb-3 grid grid-cols-3 text-xs text-ink-3 max-sm:mt-0',
        isWide ? 'gap-x-6 xl:gap-x-10' : 'gap-x-2.5 xl:gap-x-5',
      )}
    >
      <Load name={t('overview:cpu')} kind="cpu" fraction={node.cpu}>
        <Sparkline
          values={history?.find((row) => row.node === node.name)?.cpu ?? unread}
          label={t('overview:cpuOf', { node: name })}
          height={16}
          wide
        />
      </Load>
      <Load name={t('overview:memory')} kind="memory" fraction={memory}>
        <Meter fraction={memory} tone={meter('memory', memory).tone} label={t('overview:memoryUsed', { node: name })} />
      </Load>
      <Load name={diskName} kind={diskKind} fraction={filled}>
        <Meter
          fraction={filled}
          tone={meter(diskKind, filled).tone}
          label={t('overview:filledOf', { storage: diskName })}
        />
      </Load>
    </div>
  )
}

type LoadProps = { name: string; kind: MeterKind; fraction: number | null; children: ReactNode }

function Load({ name, kind, fraction, children }: LoadProps) {
  const { tone } = useFindingsBySubject().meter(kind, fraction)
  return (
    <div className="min-w-0">
      <p className="flex items-baseline gap-1.5 whitespace-nowrap">
        <span className="truncate">{name}</span>
        <b className="text-sm font-medium text-ink tabular-nums">
          <QuantityText quantity={fraction === null ? null : percentQuantity(fraction)} tone={tone} />
        </b>
      </p>
      <div className="flex h-4.25 items-end">{children}</div>
    </div>
  )
}
