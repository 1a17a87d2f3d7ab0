import type { Locale } from '@steward/messages'
import { type KeyboardEvent, type ReactNode, useMemo } from 'react'
import { formatDay } from '../../format/index.ts'
import { type T, useLocale, useT } from '../../messages/index.ts'
import { cx, StatusIcon, useMediaQuery } from '../../ui/index.ts'
import type { BackupRow } from './backup-rows.ts'
import { guestNameOf } from './headline.ts'
import { type Night, type NightState, nightState } from './nights.ts'

const square = 'size-3 rounded-sm forced-color-adjust-none'
const marks: Readonly<Record<NightState, ReactNode>> = {
  kept: <span className={cx(square, 'bg-line-control group-aria-expanded/night:bg-accent')} />,
  succeeded: <span className={cx(square, 'border-2 border-line-control')} />,
  pruned: <span className={cx(square, 'bg-line')} />,
  failed: <StatusIcon name="warn" size={15} />,
  none: <span className="h-px w-1.5 bg-ink-3 forced-color-adjust-none" />,
  unknown: <StatusIcon name="unknown" />,
}
const cellClass = 'grid h-7 w-6 place-items-center max-sm:w-auto max-sm:flex-1'
const isOpenable = (state: NightState) => state !== 'none' && state !== 'unknown'

export function NightNumbers({ nights }: { nights: readonly Night[] }) {
  const t = useT()
  return (
    <>
      <span className="sr-only">{t('backups:nights')}</span>
      <span className="flex tabular-nums" aria-hidden="true">
        {nights.map(({ day }) => (
          <span key={day} className="w-6 text-center last:font-semibold last:text-ink">
            {new Date(day * 1000).getDate()}
          </span>
        ))}
      </span>
    </>
  )
}

/** A row has one tab stop, and the arrow keys move between its nights. */
function moveFocus(event: KeyboardEvent<HTMLElement>) {
  const buttons = [...event.currentTarget.querySelectorAll('button')]
  const at = buttons.findIndex((button) => button === event.target)
  const next = { ArrowLeft: at - 1, ArrowRight: at + 1, Home: 0, End: buttons.length - 1 }[event.key]
  if (next === undefined) return
  event.preventDefault()
  buttons[next]?.focus()
}

type Props = { row: BackupRow; nights: readonly Night[]; openDay: number | null; onToggle: (night: Night) => void }

/** A single night is too narrow for a finger. */
export const NightCells = (props: Props) =>
  useMediaQuery('(pointer: coarse), (width < 40.0625rem)') ? (
    <AllNightsButton {...props} />
  ) : (
    <NightButtons {...props} />
  )

function AllNightsButton({ row, nights, openDay, onToggle }: Props) {
  const t = useT()
  const all = { day: 0, from: nights[0]?.from ?? 0, until: Infinity }
  const cells = nights.map((night) => ({ night, state: nightState(row, night) }))
  const strip = cells.map(({ night, state }) => (
    <span key={night.day} className={cellClass}>
      {marks[state]}
    </span>
  ))
  const lastNight = t(`backups:night-${cells.at(-1)?.state ?? 'unknown'}`)
  const label = `${t('backups:nightsOf', { name: guestNameOf(row) })}${t('comma')}${lastNight}`
  return cells.some(({ state }) => isOpenable(state)) ? (
    <button
      type="button"
      className="flex min-h-touch w-full items-center rounded-md aria-expanded:bg-selected"
      aria-label={label}
      aria-expanded={openDay === all.day}
      onClick={() => onToggle(all)}
    >
      {strip}
    </button>
  ) : (
    <span role="img" aria-label={label} className="flex">
      {strip}
    </span>
  )
}

/** Every row has the same few labels, and translating them would take most of its time. */
const labels = new Map<string, string>()

function nightLabel({ day }: Night, state: NightState, { t, locale }: { t: T; locale: Locale }): string {
  const key = `${locale} ${day} ${state}`
  const label = labels.get(key) ?? `${formatDay(day, locale)}${t('comma')}${t(`backups:night-${state}`)}`
  labels.set(key, label)
  return label
}

function NightButtons({ row, nights, openDay, onToggle }: Props) {
  const { t, locale } = useLocale()
  const cells = nights.map((night) => ({ night, state: nightState(row, night) }))
  const openable = cells.filter(({ state }) => isOpenable(state))
  const tabStop = openable.find(({ night }) => night.day === openDay) ?? openable.at(-1)
  return (
    // oxlint-disable-next-line jsx-a11y/interactive-supports-focus -- the keys come from the buttons inside
    <div
      role="toolbar"
      aria-label={t('backups:nightsOf', { name: guestNameOf(row) })}
      className="flex"
      onKeyDown={moveFocus}
    >
      {cells.map((cell) => {
        const { night, state } = cell
        const label = nightLabel(night, state, { t, locale })
        return isOpenable(state) ? (
          <button
            key={night.day}
            type="button"
            className={cx(
              cellClass,
              'group/night cursor-pointer rounded-md hover:bg-selected aria-expanded:inset-ring-2 aria-expanded:inset-ring-accent',
            )}
            title={label}
            aria-label={label}
            aria-expanded={night.day === openDay}
            tabIndex={cell === tabStop ? 0 : -1}
            onClick={() => onToggle(night)}
          >
            {marks[state]}
          </button>
        ) : (
          <span key={night.day} role="img" title={label} aria-label={label} className={cellClass}>
            {marks[state]}
          </span>
        )
      })}
    </div>
  )
}

export function NightLegend({ nights, rows }: { nights: readonly Night[]; rows: readonly BackupRow[] }) {
  const { t, locale } = useLocale()
  const [from = '', to = ''] = [nights[0], nights.at(-1)].map((night) => formatDay(night?.day ?? 0, locale))
  const states = useMemo(() => {
    const used = new Set(rows.flatMap((row) => nights.map((night) => nightState(row, night))))
    const rare = (['succeeded', 'unknown'] as const).filter((state) => used.has(state))
    return ['kept', 'pruned', 'failed', 'none', ...rare] as const
  }, [rows, nights])
  return (
    <p className="mt-3 flex flex-wrap items-center gap-x-4.5 gap-y-1 border-t border-line pt-3 text-xs text-ink-2 max-sm:mt-0 max-sm:border-t-0">
      {t('backups:legend', { from, to })}
      {states.map((state) => (
        <span key={state} className="inline-flex items-center gap-1.75">
          {marks[state]}
          {t(`backups:night-${state}`)}
        </span>
      ))}
    </p>
  )
}
