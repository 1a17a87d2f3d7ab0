import type { EffectKind, TranslatableMessage } from '@steward/contracts'
import type { RunRecord } from '../engine/record.ts'
import type { PveReader } from '../pve-reader.ts'
import type { Step } from '../step.ts'
import { checkEffect, withOverrides } from './check.ts'
import type { Effect } from './effect.ts'
import { createSafetyContext } from './result.ts'

/**
 * Effects that are checked again before their step. They happen long after the plan, or depend on earlier steps: a
 * refresh may bring a new release.
 */
const checkedAgain: ReadonlySet<EffectKind> = new Set(['stops-node', 'installs-packages', 'relies-on-backup'])

type Guard = (pve: PveReader) => Promise<TranslatableMessage | null>

/** Repeats the safety checks right before a step, and runs those of its undo, which has no plan of its own. */
export function withSafetyChecks(steps: readonly Step[], { overrides = [] }: Pick<RunRecord, 'overrides'>): Step[] {
  const guarded =
    (own: { guard?: Guard }, effects: () => readonly Effect[]): Guard =>
    async (pve) =>
      (await own.guard?.(pve)) ?? firstBlock(effects(), overrides, pve)
  return steps.map((step) => {
    const { effects = [], undo } = step
    const late = effects.filter(({ kind }) => checkedAgain.has(kind))
    return {
      ...step,
      ...(late.length > 0 && { guard: guarded(step, () => late) }),
      ...(typeof undo === 'object' &&
        'act' in undo &&
        undo.effects && { undo: { ...undo, guard: guarded(undo, () => undo.effects?.() ?? []) } }),
    }
  })
}

async function firstBlock(
  effects: readonly Effect[],
  overrides: readonly string[],
  pve: PveReader,
): Promise<TranslatableMessage | null> {
  const context = createSafetyContext(pve)
  for (const effect of effects) {
    const { checks } = await checkEffect(effect, context)
    const blocking = withOverrides(checks, overrides).find(({ level }) => level === 'block')
    if (blocking) return blocking.says
  }
  return null
}
