import type { GuestRow, ObjectHistory } from '@steward/contracts'
import { useFindingsBySubject } from '../../../cluster/index.ts'
import { formatSize } from '../../../format/index.ts'
import { useT } from '../../../messages/index.ts'
import { cleanText, Meter, UntrustedText, Section } from '../../../ui/index.ts'

/** A container's root disk from the live list, and what a VM's agent last reported. */
export function FileSystems({ guest, past }: { guest: GuestRow; past: ObjectHistory | null }) {
  const t = useT()
  const findings = useFindingsBySubject()
  const recorded = (past?.series ?? []).flatMap(({ unit, name, values, max, full }) => {
    const used = values.findLast((value) => value !== null) ?? null
    return unit === 'used' && used !== null && max ? [{ name: name || '/', used, max, full }] : []
  })
  const { kind, diskUsed, diskMax } = guest
  const live = kind === 'lxc' && diskUsed && diskMax ? { name: '/', used: diskUsed, max: diskMax } : null
  const root = recorded.find(({ name }) => name === '/')
  const rows = live ? [{ ...live, full: root?.full ?? null }, ...recorded.filter((row) => row !== root)] : recorded
  if (rows.length === 0) return null
  return (
    <Section label={t('guestSettings:fileSystems')} small={t('guestSettings:insideGuest')} bare>
      <ul className="text-sm">
        {rows.map(({ name, used, max, full }) => (
          <li
            key={name}
            className="grid min-h-8.5 grid-cols-[6.125rem_minmax(0,1fr)_8.5rem] items-center gap-2 border-t border-line"
          >
            <span className="truncate text-ink-3">
              <UntrustedText text={name} max={60} mono />
            </span>
            <Meter
              {...findings.meter(kind === 'lxc' ? 'containerDisk' : 'vmFileSystem', used / max)}
              label={cleanText(name, 60).plain}
            />
            <span className="text-end whitespace-nowrap tabular-nums">
              {full && full.days <= 365 ? (
                t('guestSettings:fullIn', { count: Math.max(1, Math.round(full.days)) })
              ) : (
                <>
                  {formatSize(used)}{' '}
                  <span className="text-xs text-ink-3">{t('guestSettings:of', { max: formatSize(max) })}</span>
                </>
              )}
            </span>
          </li>
        ))}
      </ul>
    </Section>
  )
}
