import type { ComparisonRow, RunCheck, TranslatableMessage } from '@steward/contracts'
import type { PveReader } from '../pve-reader.ts'
import { say } from '../say.ts'
import type { Step } from '../step.ts'

/** The verdict on a change that depends on more data than a run should store. */
export type Review = {
  checks: Omit<RunCheck, 'instead' | 'waysOut'>[]
  comparison: ComparisonRow[]
  /** The text to type before the start. */
  confirm: string | null
  /** What the reviewer's `verify` asks PVE about. */
  probes: string[]
}

type Reviews = {
  review(pve: PveReader): Promise<Review>
  reviewUndo(pve: PveReader): Promise<Review>
  verify(confirmed: Review, pve: PveReader): Promise<TranslatableMessage | null>
}

const blockIn = ({ checks }: Review) => checks.find(({ level }) => level === 'block')?.says
const warningsIn = ({ checks }: Review) => checks.filter(({ level, advisory }) => level === 'warning' && !advisory)

/** Repeats the review right before the write and before its undo. Runs of earlier releases have no `confirmed` one. */
export function withReview(step: Step, confirmed: Review | undefined, reviews: Reviews): Step {
  const { undo } = step
  const seen = confirmed ? warningsIn(confirmed) : []
  async function guard(pve: PveReader) {
    const refusal = await step.guard?.(pve)
    if (refusal) return refusal
    const review = await reviews.review(pve)
    return blockIn(review) ?? warningsIn(review).find(({ id }) => !seen.some((check) => check.id === id))?.says ?? null
  }
  async function guardUndo(pve: PveReader) {
    const review = await reviews.reviewUndo(pve)
    // An undo shows no plan, so nobody would see a warning.
    return blockIn(review) ?? (warningsIn(review).length > 0 ? say('resource.edit-instead') : null)
  }
  return {
    ...step,
    guard,
    ...(confirmed && {
      assumes: [step.assumes ?? null, JSON.stringify([confirmed.comparison, seen])],
      verify: async (pve, before) => (await step.verify(pve, before)) ?? reviews.verify(confirmed, pve),
    }),
    ...(typeof undo === 'object' &&
      'act' in undo && { undo: { ...undo, guard: async (pve) => (await undo.guard?.(pve)) ?? guardUndo(pve) } }),
  }
}
