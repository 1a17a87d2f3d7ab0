import type { SettingChange } from '@steward/contracts'
import { maskedValue } from '@steward/pve-format'
import { useT } from '../messages/index.ts'
import { Disclosure, UntrustedText } from '../ui/index.ts'
import { shownChanges, type ShownChange } from './shown-changes.ts'

type Props = { changes: readonly SettingChange[]; limit?: number }

/** "memory 2048 → 4096", a line each. */
export function ChangedLines({ changes, limit = 8 }: Props) {
  const t = useT()
  const shown = shownChanges(changes)
  const more = shown.slice(limit)
  return (
    <div className="text-sm">
      <Lines shown={shown.slice(0, limit)} />
      {more.length > 0 && (
        <Disclosure summary={t('versions:more', { count: more.length })}>
          <Lines shown={more} />
        </Disclosure>
      )}
    </div>
  )
}

const Lines = ({ shown }: { shown: readonly ShownChange[] }) => (
  <ul>
    {shown.map(({ what, from, to }) => (
      <li key={`${what} ${from} ${to}`} className="flex flex-wrap gap-x-3 py-0.5">
        <span className="text-ink-2">
          <UntrustedText text={what} max={80} mono />
        </span>
        <span className="min-w-0">
          <SettingValue value={from} /> → <SettingValue value={to} />
        </span>
      </li>
    ))}
  </ul>
)

export function SettingValue({ value }: { value: string | null }) {
  const t = useT()
  if (value !== null && value !== maskedValue) return <UntrustedText text={value} mono />
  return <span className="text-ink-3">{t(value === null ? 'versions:notSet' : 'versions:hidden')}</span>
}
