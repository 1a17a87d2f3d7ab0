import type { MeterKind, NodeRow } from '@steward/contracts'
import type { ReactNode } from 'react'
import { usageFraction, useFindingsBySubject, unknownReasonLabel } from '../../cluster/index.ts'
import { formatPercent, formatSize, percentQuantity } from '../../format/index.ts'
import { useT } from '../../messages/index.ts'
import { DotSeparated, Meter, Readout, Readouts, UnknownValue } from '../../ui/index.ts'
import type { NodeQueries } from './use-node-queries.ts'

/** The four main metrics. Some come with the live list of nodes, the others only from the node itself. */
type Props = { node: NodeRow; queries: NodeQueries }

export function NodeKeyMetrics({ node, queries }: Props) {
  const t = useT()
  // Earlier replies no longer apply once the node is unreachable.
  const readError = queries.mayAsk && queries.status.error === null ? queries.status.data?.data : undefined
  const isOld = node.unknown !== null || node.stalledSince !== null
  const used = (is: number | null | undefined, max: number | null | undefined) =>
    is === null || is === undefined || !max ? '?' : t('node:usedOf', { used: formatSize(is), max: formatSize(max) })
  const swapMax = node.swapMax ?? readError?.swap?.total ?? null
  const swapUsed = node.swapUsed ?? readError?.swap?.used ?? null
  const ioWait = node.ioWait ?? readError?.wait ?? null
  const cores = node.cpuMax ?? readError?.cpuinfo?.cpus ?? null
  const load = readError?.loadavg[0] ?? node.load
  const loadReason = queries.status.error ? 'read-failed' : 'not-read-yet'
  return (
    <Readouts old={isOld}>
      <Share name={t('node:cpu')} fraction={node.cpu} kind="cpu">
        {[
          cores !== null && t('node:cores', { count: cores }),
          ioWait !== null && t('node:ioWait', { percent: formatPercent(ioWait) }),
        ]}
      </Share>
      <Share name={t('node:memory')} fraction={usageFraction(node.memory, node.memoryMax)} kind="memory">
        {[
          used(node.memory, node.memoryMax),
          node.arc !== undefined && t('nodes:arc', { size: formatSize(node.arc) }),
          swapMax === 0 && t('node:noSwap'),
          swapMax !== null &&
            swapMax > 0 &&
            t('node:swap', { used: swapUsed === null ? '?' : formatSize(swapUsed), max: formatSize(swapMax) }),
        ]}
      </Share>
      <Share name={t('node:root')} fraction={usageFraction(node.rootUsed, node.rootMax)} kind="root">
        {[used(node.rootUsed, node.rootMax)]}
      </Share>
      <Readout
        label={<span title={t('node:loadHelp')}>{t('node:chartLoad')}</span>}
        value={load === null ? null : load.toFixed(2)}
      >
        {readError ? (
          <span title={t('node:loadHelp')}>{loadLabel(readError.loadavg, t)}</span>
        ) : (
          (node.unknown !== null || load === null) && (
            <UnknownValue why={unknownReasonLabel(node.unknown ?? loadReason, t)} />
          )
        )}
      </Readout>
    </Readouts>
  )
}

const loadLabel = (load: readonly number[], t: ReturnType<typeof useT>): string => {
  const [oneMinute, five, fifteen] = [0, 1, 2].map((index) => load[index]?.toFixed(2) ?? '?')
  return t('node:load', { one: oneMinute ?? '?', five: five ?? '?', fifteen: fifteen ?? '?' })
}

type ShareProps = {
  name: string
  fraction: number | null
  kind: MeterKind
  children: readonly ReactNode[]
}

function Share({ name, fraction, kind, children }: ShareProps) {
  const { tone } = useFindingsBySubject().meter(kind, fraction)
  const quantity = fraction === null ? null : percentQuantity(fraction)
  return (
    <Readout label={name} value={quantity?.value ?? null} unit={quantity?.unit} tone={tone}>
      <span className="mb-1 block leading-none">
        <Meter fraction={fraction} tone={tone} label={name} />
      </span>
      <DotSeparated>{children}</DotSeparated>
    </Readout>
  )
}
