import { explain, type Failure } from '@steward/causes'
import type { Explanation, TaskRow } from '@steward/contracts'
import { isMissingInput } from '../engine/rule-input.ts'
import { type FailurePlace, type KnowledgeInputs, knowledgeOf } from './knowledge.ts'
import { isGuestTask } from './task-kinds.ts'

/** Rules run after every poll, and most polls change nothing that an explanation depends on. */
const cache = new WeakMap<object, { key: string; explanation: Explanation }>()

/** `origin` is the reading that holds the failure, and keeps its identity while the failure is the same. */
export function explainFailure(
  inputs: KnowledgeInputs,
  origin: object,
  { failure, upid, ...place }: FailurePlace & { failure: Failure; upid?: string },
): Explanation {
  const known = knowledgeOf(inputs, place)
  const key = JSON.stringify([known, upid])
  const cached = cache.get(origin)
  if (cached?.key === key) return cached.explanation
  const explanation = explain(failure, known, upid === undefined ? null : { kind: 'task', node: place.node, upid })
  cache.set(origin, { key, explanation })
  return explanation
}

/** Without a log, "the cause is not known" would be premature. */
export const ifConclusive = (explanation: Explanation): Explanation | undefined =>
  explanation.cause?.isConclusive ? explanation : undefined

export function explainTask(inputs: KnowledgeInputs, task: TaskRow): Explanation | undefined {
  const { id: upid, node, type, subject, exit: status } = task
  const log = isMissingInput(inputs.failedTasks) ? undefined : inputs.failedTasks.value.logs.get(upid)
  const vmid = isGuestTask(type, subject) ? Number(subject) : undefined
  const explanation = explainFailure(inputs, log ?? task, {
    upid,
    node,
    vmid,
    failedAt: task.endedAt ?? undefined,
    failure: { type, status, log: log ?? [] },
  })
  // The log may still lead to a better repair.
  return log ? explanation : ifConclusive({ ...explanation, repairs: [] })
}
