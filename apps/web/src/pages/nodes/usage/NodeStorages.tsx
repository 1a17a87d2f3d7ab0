import type { NodeRow } from '@steward/contracts'
import { storageVerdict } from '@steward/verdicts'
import { Link } from '@tanstack/react-router'
import {
  mergeSharedStorages,
  usageFraction,
  useClusterId,
  useFindingsBySubject,
  useStorages,
} from '../../../cluster/index.ts'
import { formatSize, sizeQuantity } from '../../../format/index.ts'
import { useT } from '../../../messages/index.ts'
import { paths } from '../../../routes/index.ts'
import { Meter, QuantityText, sanitizeInlineName, sortRows, StatusLabel } from '../../../ui/index.ts'
import { rowLinkClass, UsageList, UsageRow } from './UsageRows.tsx'

/** How full the node's storages and its root file system are now. */
export function NodeStorages({ node: { name, rootUsed, rootMax } }: { node: NodeRow }) {
  const t = useT()
  const cluster = useClusterId()
  const { meter } = useFindingsBySubject()
  const rows = useStorages().rows.filter(({ node }) => node === name)
  const unusable = new Set(rows.filter((row) => storageVerdict(row).state === 'unusable').map(({ storage }) => storage))
  // The storage `local` usually is the root file system.
  const isRootListed = rows.some(({ kind, max }) => kind === 'dir' && max === rootMax)
  return (
    <UsageList
      title={
        <>
          {t('storage:title')} <span className="ms-1.5 font-normal text-ink-3">{t('now')}</span>
        </>
      }
      action={
        <Link {...paths.storages(cluster)} search={{ node: name }} className="link-action tap">
          {t('node:storageDetails')}
        </Link>
      }
    >
      {sortRows(mergeSharedStorages(rows), ({ fraction }) => fraction, true).map(
        ({ storage, fraction, used, max, unknown }) => (
          <UsageRow
            key={storage}
            name={
              <Link {...paths.storage(cluster, name, storage)} className={rowLinkClass}>
                {sanitizeInlineName(storage)}
              </Link>
            }
            bar={
              !unusable.has(storage) && (
                <Meter {...meter('storage', unknown ? null : fraction)} label={sanitizeInlineName(storage)} />
              )
            }
          >
            {unusable.has(storage) ? (
              <StatusLabel mark="critical" tone="critical">
                {t('storage:state-unavailable')}
              </StatusLabel>
            ) : (
              <Used used={unknown ? null : used} max={max} />
            )}
          </UsageRow>
        ),
      )}
      {!isRootListed && (
        <UsageRow
          name={t('node:root')}
          bar={<Meter {...meter('root', usageFraction(rootUsed, rootMax))} label={t('node:root')} />}
        >
          <Used used={rootUsed} max={rootMax} />
        </UsageRow>
      )}
    </UsageList>
  )
}

function Used({ used, max }: { used: number | null; max: number | null }) {
  const t = useT()
  if (used === null || max === null) return <QuantityText quantity={null} />
  const { value, unit } = sizeQuantity(used)
  return (
    <span className="inline-block min-w-24">
      <QuantityText
        quantity={{ value, unit: `${unit === sizeQuantity(max).unit ? '' : unit} ${t('of')} ${formatSize(max)}` }}
      />
    </span>
  )
}
