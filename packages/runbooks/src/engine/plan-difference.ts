import type { TranslatableMessage } from '@steward/contracts'
import type { Runbook } from '../define-runbook.ts'
import { say } from '../say.ts'
import type { Step } from '../step.ts'
import type { Json } from '../text.ts'
import { comparableSteps, serializePlanIdentity } from './plan.ts'

type Planning = { input: unknown; readings: Json }

/**
 * How a new plan differs from a confirmed one; null if it does the same. Both are built by the current code, because a
 * stored hash also depends on the release that computed it.
 */
export function planDifference(book: Runbook, confirmed: Planning, now: Planning): TranslatableMessage | null {
  const before = comparableSteps(book, confirmed.input, withCurrentFlags(book, confirmed.readings))
  const after = comparableSteps(book, now.input, now.readings)
  const added = after.find(({ id }) => !before.some((step) => step.id === id))
  if (added) return say('planned.step-added', { number: after.indexOf(added) + 1 })
  for (const [index, step] of before.entries()) {
    const next = after[index]
    const number = index + 1
    if (next?.id !== step.id) return say('planned.step-gone', { number })
    const deleted = next.deletes?.find((other) => !step.deletes?.includes(other))
    if (deleted !== undefined) return say('planned.deletes-more', { what: deleted })
    const edited = editedSince(step, next)
    if (edited) return edited
    if (callOf(step) !== callOf(next)) return say('planned.step-differs', { number })
  }
  return null
}

const withCurrentFlags = ({ stored }: Runbook, readings: Json): Json =>
  stored?.beforeStart ? Object.assign({}, readings, stored.beforeStart) : readings

/** A digest covers the whole configuration, but only the settings that the step overwrites matter. */
function callOf({ act }: Step): string {
  // Effects include the state of a guest, which does not change what the user is asked to do.
  if (act?.kind === 'person') return serializePlanIdentity([{ ...act, effects: null }])
  if (act?.kind !== 'pve') return serializePlanIdentity([act])
  const { digest: _, ...parameters } = act.parameters
  // The advice for a lost connection does not change what the call does.
  return serializePlanIdentity([{ ...act, parameters, mayDisconnect: null }])
}

function editedSince(confirmed: Step, now: Step): TranslatableMessage | null {
  if (confirmed.act?.kind !== 'pve' || !('digest' in confirmed.act.parameters)) return null
  for (const { what, from } of confirmed.change ?? []) {
    const present = now.change?.find((change) => change.what === what)
    if (present && present.from !== from)
      return say('planned.setting-differs', { what, before: from ?? '–', now: present.from ?? '–' })
  }
  return null
}
