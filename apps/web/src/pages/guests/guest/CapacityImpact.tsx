import { traitsOf, type GuestRow } from '@steward/contracts'
import { type ConfigValues, configuredMemoryMib, parseDisk } from '@steward/pve-format'
import { useQuery } from '@tanstack/react-query'
import { pveQuery } from '../../../api/index.ts'
import { useClusterId, useNodes, useFindingsBySubject, useStorages } from '../../../cluster/index.ts'
import { formatSize } from '../../../format/index.ts'
import type { SettingEdit } from '../../../guest-config/index.ts'
import { useT } from '../../../messages/index.ts'
import { cx, sanitizeInlineName } from '../../../ui/index.ts'
import { guestPathParams } from './use-guest.ts'

type Props = {
  guest: GuestRow
  config: ConfigValues
  edit: SettingEdit
  input: Readonly<Record<string, unknown>> | null
}

/** The effect of a change of memory, cores or a disk on the node or the storage. */
export function CapacityImpact(props: Props) {
  const { id, runbook } = props.edit
  if (id === 'memory') return <Memory {...props} />
  if (id === 'cpu') return <Cores {...props} />
  return traitsOf(runbook).result === 'disk-space' ? <Space {...props} /> : null
}

const useNodeOf = (guest: GuestRow) => useNodes().rows.find(({ name }) => name === guest.node)

function Memory({ guest, config, input }: Props) {
  const t = useT()
  const { memory: used = null, memoryMax: max = null } = useNodeOf(guest) ?? {}
  const day = useQuery(
    pveQuery(useClusterId(), 'guestHistory', guestPathParams(guest), { timeframe: 'day', cf: 'MAX' }),
  )
  const peak = Math.max(0, ...(day.data?.data ?? []).map((reading) => Number(reading['mem'] ?? 0)))
  const configured = Number(configuredMemoryMib(config)) * 1024 ** 2
  const isRunning = guest.state === 'running'
  const now = isRunning ? (guest.memoryMax ?? configured) : configured
  const requested = typeof input?.['memory'] === 'number' ? input['memory'] * 1024 ** 2 : null
  return (
    <>
      <p className="-mt-1.5 text-ink-3">
        {t(peak > 0 ? 'guestSettings:nowAndPeak' : 'guestSettings:now', {
          now: formatSize(now),
          peak: formatSize(peak),
        })}
      </p>
      {used !== null && max !== null && (
        <Gauge
          label={t('guestSettings:memoryOf', { node: sanitizeInlineName(guest.node) })}
          {...{ used, max }}
          kind="memory"
          // A stopped guest takes all of it at its next start.
          after={requested === null ? used : Math.max(0, used + requested - (isRunning ? now : 0))}
        />
      )}
    </>
  )
}

function Cores({ guest }: Props) {
  const t = useT()
  const count = useNodeOf(guest)?.cpuMax ?? null
  if (count === null) return null
  return <p className="text-ink-3">{t('guestSettings:cpusOf', { node: sanitizeInlineName(guest.node), count })}</p>
}

function Space({ guest, config, edit, input }: Props) {
  const t = useT()
  const slot = edit.given?.['disk'] ?? ''
  const disk = parseDisk(slot, config[slot] ?? '')
  const name = typeof input?.['storage'] === 'string' ? input['storage'] : disk.storage
  const row = useStorages().rows.find(({ node, storage }) => node === guest.node && storage === name)
  const { used = null, max = null } = row ?? {}
  if (name === null || used === null || max === null) return null
  const size = disk.size ?? 0
  const more = typeof input?.['gib'] === 'number' ? input['gib'] * 1024 ** 3 - size : input ? size : 0
  const label = t('guestSettings:spaceOf', { storage: sanitizeInlineName(name) })
  return <Gauge kind="storage" {...{ label, used, max }} after={used + more} />
}

type GaugeProps = { kind: 'memory' | 'storage'; label: string; used: number; after: number; max: number }

function Gauge({ kind, label, used, after, max }: GaugeProps) {
  const t = useT()
  const percent = (value: number) => `${Math.min(100, (value / max) * 100)}%`
  const { tone, mark } = useFindingsBySubject().meter(kind, after / max)
  const isTight = after > used && (tone !== undefined || after > max)
  return (
    <div>
      <p className="flex flex-wrap justify-between gap-x-3 pb-1.5 text-xs text-ink-3 tabular-nums">
        <span>{label} </span>
        <span>
          {formatSize(used)}
          {after !== used && (
            <>
              {' → '}
              <b className={cx('font-medium', isTight ? 'text-warn' : 'text-accent')}>{formatSize(after)}</b>
            </>
          )}{' '}
          {t('guestSettings:of', { max: formatSize(max) })}
        </span>
      </p>
      <div className="relative h-1 rounded-[1px] bg-line forced-color-adjust-none" aria-hidden>
        <span
          className={cx('absolute inset-y-0', isTight ? 'bg-warn' : 'bg-accent')}
          style={{ width: percent(Math.max(used, after)) }}
        />
        <span className="absolute inset-y-0 bg-ink-2" style={{ width: percent(Math.min(used, after)) }} />
        {mark !== undefined && (
          <span className="absolute -inset-y-0.75 w-px bg-ink-3" style={{ left: percent(max * mark) }} />
        )}
      </div>
    </div>
  )
}
