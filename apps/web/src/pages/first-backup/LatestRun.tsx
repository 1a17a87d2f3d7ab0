import type { RunbookId, RunRow } from '@steward/contracts'
import { RunResult, useRuns } from '../../runs/index.ts'
import { WithRunStrings } from '../../ui/index.ts'

type Props = { runbook: RunbookId; subject: string }

export const useLatestRun = ({ runbook, subject }: Props): RunRow | undefined =>
  useRuns()
    .rows.filter((run) => run.runbook === runbook && run.subject.id === subject)
    .toSorted((a, b) => b.id - a.id)[0]

/** The state of the newest run on an object, so that a step shows why it is not done yet. */
export function LatestRun(props: Props) {
  const run = useLatestRun(props)
  return (
    run && (
      <WithRunStrings>
        <RunResult run={run} />
      </WithRunStrings>
    )
  )
}
