import { useMemo, useState } from 'react'
import { ErrorNotice, FormError, MissingPermission, SlowCallsPausedNotice, useClusterId } from '../../cluster/index.ts'
import { fromDateField, toDateField } from '../../format/index.ts'
import { useT } from '../../messages/index.ts'
import { useUrlSearch } from '../../routes/index.ts'
import {
  Button,
  buttonClass,
  cx,
  FilterBar,
  sanitizeInlineName,
  Loading,
  FilterSelect,
  SearchBox,
  StatusLabel,
} from '../../ui/index.ts'
import { logFrameClass, LogLines } from './LogLines.tsx'
import { isPermissionError, type LoadedLog, type LogSource, useNodeLog } from './use-log.ts'

/** The units of a PVE node that write to the journal. The URL may name any other. */
const units = [
  'chrony',
  'corosync',
  'cron',
  'networking',
  'postfix',
  'pve-cluster',
  'pve-firewall',
  'pve-guests',
  'pve-ha-crm',
  'pve-ha-lrm',
  'pvedaemon',
  'pveproxy',
  'pvescheduler',
  'pvestatd',
  'qmeventd',
  'smartmontools',
  'ssh',
  'watchdog-mux',
  'zfs-zed',
]

/** A node's system log. Unit, search and time are in the URL. */
export function NodeLog({ node }: { node: string }) {
  const t = useT()
  const cluster = useClusterId()
  const { search, settled, change } = useUrlSearch()
  const { unit } = search
  const at = /^[1-9]\d{0,10}$/.test(search.at ?? '') ? Number(search.at) : undefined
  const options = [{ value: 'kernel', label: t('nodeLog:kernel') }, ...units.map((value) => ({ value, label: value }))]
  return (
    <div className="pt-4">
      <h2 className="sr-only">{t('nodeLog:title')}</h2>
      <FilterBar>
        <SearchBox
          searchText={search.q ?? ''}
          onSearch={(q) => change({ q })}
          label={t('nodeLog:search')}
          placeholder={t('nodeLog:search')}
        />
        <FilterSelect
          label={t('nodeLog:unit')}
          any={t('nodeLog:all')}
          value={unit}
          options={options}
          onPick={(next) => change({ unit: next })}
        />
        <TimeField at={at} onChange={(next) => change({ at: next?.toString() })} />
        {at !== undefined && (
          <Button size="field" onClick={() => change({ at: undefined })}>
            {t('nodeLog:newest')}
          </Button>
        )}
      </FilterBar>
      <OneLog key={`${unit} ${at}`} source={{ cluster, node, unit, at }} searchText={settled.q ?? ''} />
    </div>
  )
}

/** The field keeps a date while it is typed: the years 2, 20 and 202 on the way to 2026 are not asked for. */
function TimeField({ at, onChange }: { at: number | undefined; onChange: (at: number | undefined) => void }) {
  const t = useT()
  const [typed, setTyped] = useState<string | null>(null)
  return (
    <label
      className={cx(
        buttonClass({ size: 'field' }),
        'focus-within:shadow-focus max-sm:order-last max-sm:basis-full max-sm:justify-between',
      )}
    >
      <span className="text-ink-3">{t('nodeLog:time')}</span>
      <input
        type="datetime-local"
        className="min-w-0 outline-0 focus-visible:shadow-none"
        value={typed ?? toDateField(at ?? null)}
        onBlur={() => setTyped(null)}
        onChange={({ target }) => {
          setTyped(target.value)
          const time = fromDateField(target.value)
          if (time === null || time > 0) onChange(time ?? undefined)
        }}
      />
    </label>
  )
}

function OneLog({ source, searchText }: { source: LogSource; searchText: string }) {
  const t = useT()
  const [isPaused, setPaused] = useState(false)
  const { log, error, busy, follows, more } = useNodeLog(source, isPaused)
  const all = log?.lines
  const lines = useMemo(() => {
    const terms = searchText.toLowerCase().split(/\s+/)
    return (all ?? []).filter((line) =>
      terms.every((word) => `${line.source} ${line.text}`.toLowerCase().includes(word)),
    )
  }, [all, searchText])

  const right = { privilege: 'Sys.Syslog', path: `/nodes/${source.node}` }
  if (error && isPermissionError(error))
    return <MissingPermission right={right}>{t('node:right', right)}</MissingPermission>
  if (!log && error?.code === 'pve-resting')
    return <SlowCallsPausedNotice node={sanitizeInlineName(source.node)} onAgain={() => more('later')} />
  if (!log && error) return <ErrorNotice error={error} onAgain={() => more('later')} />
  if (!log)
    return (
      <div className={cx(logFrameClass, 'mt-10 p-3')}>
        <Loading />
      </div>
    )

  const button = (direction: 'earlier' | 'later') => (
    <div className="px-3 py-1.5">
      <Button size="small" busy={busy === direction} onClick={() => more(direction)}>
        {t(`nodeLog:${direction}`)}
      </Button>
    </div>
  )
  const note = (text: string) => <p className="px-3 py-1.5 text-ink-2">{text}</p>
  return (
    <div className="-mt-2 grid grid-cols-1 gap-1">
      <div className="flex min-h-control flex-wrap items-center gap-x-3 text-sm text-ink-2">
        <span role="status">
          {follows && !error ? <StatusLabel mark="ok">{t('nodeLog:live')}</StatusLabel> : t('nodeLog:notLive')}
        </span>
        <span className="me-auto">{t('nodeLog:shown', { shown: lines.length, loaded: log.lines.length })}</span>
        {(follows || isPaused) && (
          <Button variant="quiet" onClick={() => setPaused(!isPaused)}>
            {t(isPaused ? 'nodeLog:resume' : 'nodeLog:pause')}
          </Button>
        )}
      </div>
      <FormError error={error} />
      <LogLines
        key={searchText}
        lines={lines}
        at={source.at}
        before={log.earlier === null ? note(t(`nodeLog:${beginningOf(log, source)}`)) : button('earlier')}
        after={
          <>
            {lines.length === 0 && note(t(searchText === '' ? 'nodeLog:empty' : 'nodeLog:noMatch'))}
            {log.hasLater && !follows && button('later')}
          </>
        }
      />
    </div>
  )
}

function beginningOf(log: LoadedLog, { unit }: LogSource): 'trimmed' | 'beginning' | 'beginningOfUnit' {
  if (log.isTrimmed) return 'trimmed'
  return unit === undefined || unit === 'kernel' || log.later === null ? 'beginning' : 'beginningOfUnit'
}
