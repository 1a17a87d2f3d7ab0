import { findRunbook, makePlan, ReadRefused, type BuiltPlan } from '@steward/runbooks'
import { openCase } from '../harness-rig.ts'
import type { TestContext } from './context.ts'
import type { RandomRequest } from './offers.ts'

/** Plans a change without carrying it out; null if the user may not read what the plan needs. */
export async function planOnly({ rig }: TestContext, wish: RandomRequest): Promise<BuiltPlan | null> {
  const book = findRunbook(wish.runbook)
  if (!book) throw new Error(`no runbook ${wish.runbook}`)
  // The harness opens only runbooks with steps of their own, but any of them gives the same reader.
  const { pve, input } = await openCase(rig, book.batch ? anyCase : { ...wish, scenario: '' })
  try {
    return await makePlan(book, book.batch ? book.input.parse(wish.input) : input, pve)
  } catch (error) {
    if (error instanceof ReadRefused) return null
    throw error
  }
}

const anyCase = { runbook: 'guest-power', input: { vmid: 101, action: 'start' }, scenario: '' }
