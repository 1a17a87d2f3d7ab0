import type { RunReply, ShutdownSummary } from '@steward/contracts'
import { useT } from '../../messages/index.ts'
import { cx, Icon, StatusIcon } from '../../ui/index.ts'
import { stageStateOf, type StageState } from './stage-states.ts'
import { stageTextOf } from './stage-texts.ts'

const marks = { now: 'busy', failed: 'warn', unconfirmed: 'unknown' } as const

/** The stages of the half that the run is in: the shutdown, or the way back. */
export function ShutdownStages({ run, summary }: { run: RunReply; summary: ShutdownSummary }) {
  const t = useT()
  const stages =
    run.power?.phase === 'starting'
      ? summary.starts.map(({ kind, steps }) => ({
          steps,
          name: t(`power:start-${kind}`),
          done: t(`power:started-${kind}`, { count: kind === 'nodes' ? summary.nodes.length : summary.guests }),
        }))
      : summary.stops.map((stage) => ({
          steps: stage.steps,
          name: stageTextOf(stage, summary.ownNode, t).name,
          done: t(`power:stopped-${stage.kind}`),
        }))
  return (
    <ol className="grid gap-y-4 border-t-2 border-ink py-6 text-sm md:grid-cols-[repeat(auto-fit,minmax(9rem,1fr))]">
      {stages.map(({ steps, name, done }) => {
        const state = stageStateOf(steps, run)
        return (
          <li
            key={steps[0]}
            className="group grid content-start gap-x-3 gap-y-2 max-md:grid-cols-[auto_minmax(0,1fr)]"
            aria-current={state === 'now' ? 'step' : undefined}
          >
            <span className="flex items-center gap-2 self-start md:pe-2">
              <Mark state={state} />
              <span className="h-px flex-1 bg-line-2 group-last:hidden max-md:hidden" />
            </span>
            <span className="wrap-anywhere md:pe-4">
              <span className="block text-xs text-ink-3">{name}</span>
              {state === 'done' ? done : t(`power:state-${state}`)}
            </span>
          </li>
        )
      })}
    </ol>
  )
}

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
