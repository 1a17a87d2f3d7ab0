import type { RunReply, ShutdownSummary } from '@steward/contracts'
import { useT } from '../../messages/index.ts'
import { stageStateOf } from './stage-states.ts'
import { stageTextOf } from './stage-texts.ts'
import { StageTrack } from './StageTrack.tsx'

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
  const shown = stages.map(({ steps, name, done }) => {
    const state = stageStateOf(steps, run)
    return { key: steps.join(), name, state, says: state === 'done' ? done : t(`power:state-${state}`) }
  })
  return <StageTrack stages={shown} />
}
