import type { RunbookId } from '@steward/contracts'
import { assert, describe, expect, test } from 'vitest'
import type { Act } from '../acts.ts'
import { combine, readerFor, type Situation } from './situation.ts'
import { formatCall, planIn, plannedStep } from './tables.ts'

/** The situations are changes to that of the plan. */
type Write = {
  /** null for a step that only waits. */
  sends: string | null
  done: Situation
  /** By condition, changes to `done` with which the step is neither skipped nor successful. */
  notDone?: Record<string, Situation>
  undo?: string
  /** A change to `done` that the undo must notice before it overwrites it. */
  laterEdit?: Situation
}

function formatAct(act: Act | null): string | null {
  if (act === null) return null
  if (act.kind === 'pve') return formatCall(act)
  if (act.kind === 'shell') return `${act.node}: ${Object.values(act.command).join(' ')}`
  return act.commands.map(({ on, lines }) => `${on}: ${lines.join('; ')}`).join('\n')
}

/** Tests what a step and its undo send, and that both tell the state before the step from the one after it. */
export function testWrite(id: RunbookId, stepId: string, situation: Situation, write: Write): void {
  const { sends, done, notDone = {}, laterEdit } = write
  const after = (change: Situation = {}) => readerFor(combine(situation, done, change))
  const before = readerFor(situation)
  async function prepare() {
    const step = await plannedStep(id, stepId, situation)
    const undo = typeof step.undo === 'object' && 'act' in step.undo ? step.undo : null
    return { step, undo, captured: (await step.capture?.(before)) ?? null }
  }

  describe(`step ${stepId} of ${id} with ${JSON.stringify(situation.input ?? {})}`, () => {
    test('sends its write and recognises the result', async () => {
      const { step, captured } = await prepare()
      expect(formatAct(step.act)).toBe(sends)
      expect(await step.verify(after(), captured)).toBeNull()
    })

    const unfinished = Object.entries(notDone).map(([condition, change]) => [condition, after(change)] as const)
    test.each([['nothing has happened', before] as const, ...unfinished])('is not done if %s', async (_, pve) => {
      const { step, captured } = await prepare()
      expect(await step.isAlreadyDone?.(pve)).toBeFalsy()
      expect(await step.verify(pve, captured)).toBeTruthy()
    })

    test(write.undo ? 'is undone until the former state is back' : 'has no undo', async () => {
      const { undo, captured } = await prepare()
      expect(formatAct(undo?.act(captured) ?? null)).toBe(write.undo ?? null)
      if (!undo) return
      expect(await undo.verify(after(), captured)).toBeTruthy()
      expect(await undo.verify(before, captured)).toBeNull()
    })

    if (laterEdit)
      test('notices a later edit before its undo', async () => {
        const overwrites = (await prepare()).undo?.overwrites
        assert(overwrites)
        expect(await overwrites.now(after(laterEdit))).not.toEqual(await overwrites.now(after()))
      })
  })
}

/** Each of `needs` is a privilege and its path. The plan may need more. */
export function testPermissions(id: RunbookId, situation: Situation, needs: string[]): void {
  test(`${id} needs ${needs.join(', ')}`, async () => {
    const { plan } = await planIn(id, situation)
    expect(plan.needs.map(({ privilege, path }) => `${privilege} ${path}`)).toEqual(expect.arrayContaining(needs))
  })
}
