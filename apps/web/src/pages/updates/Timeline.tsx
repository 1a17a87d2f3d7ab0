import { formatClock } from '../../format/index.ts'
import { useT } from '../../messages/index.ts'
import { cx } from '../../ui/index.ts'

const phaseKinds = ['migrate', 'install', 'reboot', 'check'] as const
type PhaseKind = (typeof phaseKinds)[number]
const phaseClasses: Readonly<Record<PhaseKind, string>> = {
  migrate: 'bg-line-2',
  install: 'bg-ink-2',
  reboot: 'inset-ring-[1.5px] inset-ring-ink-2',
  check: 'bg-line',
}

/** When one node or guest is updated, in minutes from the start of the whole update. */
export type Slot = { startsAt: number; phases: readonly { kind: PhaseKind; minutes: number }[] }

const ticks = [0, 1, 2, 3]

/** The minutes between two ticks: a round number, with which the whole update fits on the axis. */
export const tickMinutesFor = (total: number): number =>
  [1, 2, 3, 5, 10, 15, 20, 30].find((step) => step * ticks.length >= total) ?? Math.ceil(total / ticks.length / 60) * 60

export function TimeAxis({ from, tickMinutes }: { from: number; tickMinutes: number }) {
  return (
    <span className="grid grid-cols-4 tabular-nums">
      {ticks.map((tick) => (
        <span key={tick}>{formatClock(from + tick * tickMinutes * 60)}</span>
      ))}
    </span>
  )
}

export function Lane({ slot, tickMinutes }: { slot: Slot | null; tickMinutes: number }) {
  const share = (minutes: number) => `${(minutes / (tickMinutes * ticks.length)) * 100}%`
  const phases = slot?.phases.filter(({ minutes }) => minutes > 0) ?? []
  const length = phases.reduce((sum, { minutes }) => sum + minutes, 0)
  return (
    <span aria-hidden="true" className="relative -my-1 grid h-row grid-cols-4">
      {ticks.map((tick) => (
        <i key={tick} className="border-s border-line" />
      ))}
      <span
        className="absolute inset-y-0 my-auto flex h-2.5 gap-px"
        style={{ insetInlineStart: share(slot?.startsAt ?? 0), width: share(length) }}
      >
        {phases.map(({ kind, minutes }, index) => (
          // oxlint-disable-next-line react/no-array-index-key -- guests migrate twice, and phases keep their order
          <i key={index} className={cx('rounded-[1px]', phaseClasses[kind])} style={{ flexGrow: minutes }} />
        ))}
      </span>
    </span>
  )
}

export function Legend() {
  const t = useT()
  return phaseKinds.map((kind) => (
    <span key={kind} className="flex items-center gap-2 max-lg:hidden">
      <i className={cx('h-2.5 w-4.5 rounded-[1px]', phaseClasses[kind])} />
      {t(`updates:phase-${kind}`)}
    </span>
  ))
}
