import { cx, Icon, StatusIcon } from '../../ui/index.ts'
import type { StageState } from './stage-states.ts'

export type Stage = { key: string; name: string; state: StageState; says: string }

const marks = { now: 'busy', failed: 'warn', unconfirmed: 'unknown' } as const

export const StageTrack = ({ stages }: { stages: readonly Stage[] }) => (
  <ol className="grid gap-y-4 border-t-2 border-ink py-6 text-sm md:grid-cols-[repeat(auto-fit,minmax(9rem,1fr))]">
    {stages.map(({ key, name, state, says }) => (
      <li
        key={key}
        className="group grid content-start gap-x-3 gap-y-2 max-md:grid-cols-[auto_minmax(0,1fr)]"
        aria-current={state === 'now' ? 'step' : undefined}
      >
        <span className="flex items-center gap-2 self-start md:pe-2">
          <Mark state={state} />
          <span className="h-px flex-1 bg-line-2 group-last:hidden max-md:hidden" />
        </span>
        <span className="wrap-anywhere md:pe-4">
          <span className="block text-xs text-ink-3">{name}</span>
          {says}
        </span>
      </li>
    ))}
  </ol>
)

const Mark = ({ state }: { state: StageState }) => (
  <span
    className={cx(
      'grid size-6 place-items-center rounded-full border',
      state === 'wait' ? 'border-line-2' : 'border-ink-2',
    )}
  >
    {state === 'done' ? <Icon name="check" size={12} /> : state !== 'wait' && <StatusIcon name={marks[state]} />}
  </span>
)
