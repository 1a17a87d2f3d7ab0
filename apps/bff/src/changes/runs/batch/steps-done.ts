import type { RunRecord, StepRecord } from '@steward/runbooks'

type Progress = Pick<RunRecord, 'state'> & { steps: readonly Pick<StepRecord, 'id' | 'state'>[] }
type Child = { record: Progress; plan: { subject: { id: string } } }

export const isStepDone = ({ state }: Pick<StepRecord, 'state'>): boolean => state === 'done' || state === 'skipped'

/** The ID of a child run's step in the plan of its batch. */
export const batchStepId = (subject: string, step: string, index: number): string =>
  index === 0 ? subject : `${subject}/${step}`

/** How many of a batch's planned steps its child runs have done. They may have steps that the plan does not list. */
export function countBatchStepsDone(batch: Progress, children: readonly Child[]): number {
  if (batch.state === 'succeeded') return batch.steps.length
  // A wizard may have several child runs for one subject, so IDs can repeat.
  const planned = Map.groupBy(batch.steps, ({ id }) => id)
  let done = 0
  for (const { record, plan } of children)
    for (const [index, step] of record.steps.entries())
      if (isStepDone(step) && planned.get(batchStepId(plan.subject.id, step.id, index))?.pop()) done += 1
  return done
}
