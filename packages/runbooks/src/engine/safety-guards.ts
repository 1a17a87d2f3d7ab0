import type { EffectKind, TranslatableMessage } from '@steward/contracts'
import type { Act } from '../acts.ts'
import { resolveKnownOutputs, type RunRecord } from './record.ts'
import type { PveReader } from '../pve-reader.ts'
import type { Step, Undo } from '../step.ts'
import { checkEffect, withOverrides } from '../effects/check.ts'
import { otherEffectsOf, readOtherEffects } from '../effects/derive.ts'
import type { Effect } from '../effect.ts'
import { firewallCardChecks } from '../effects/firewall-card.ts'
import { createSafetyContext } from '../effects/result.ts'

/**
 * Effects that are checked again before their step. They happen long after the plan, or depend on earlier steps: a
 * refresh may bring a new release.
 */
const checkedAgain: ReadonlySet<EffectKind> = new Set([
  'stops-node',
  'risks-vote',
  'installs-packages',
  'relies-on-backup',
])

/** Nothing blocks the shutdown of all nodes, and reading between two of them could let a watchdog expire. */
const isCheckedAgain = (effect: Effect): boolean =>
  checkedAgain.has(effect.kind) && !(effect.kind === 'stops-node' && effect.withAllNodes)

const lateEffectsOf = ({ act, effects = [] }: Step): Effect[] =>
  [...effects, ...otherEffectsOf(act, effects)].filter(isCheckedAgain)

export const stopsOneNode = (step: Step): boolean => lateEffectsOf(step).some(({ kind }) => kind === 'stops-node')

type Guard = (pve: PveReader) => Promise<TranslatableMessage | null>

type Run = Pick<RunRecord, 'overrides'> & Partial<Pick<RunRecord, 'steps'>>

/** The last poll may be from before a power cut, so a guard asks PVE for quorum, votes and the nodes that are online. */
const withoutPolls = (pve: PveReader): PveReader => ({
  ...pve,
  cluster: {
    ...pve.cluster,
    nodes: () => pve.cluster.nodes({ fresh: true }),
    quorate: (node) => pve.cluster.quorate(node, { fresh: true }),
  },
  safety: { ...pve.safety, votes: () => pve.safety.votes({ fresh: true }) },
  at: async (target) => withoutPolls(await pve.at(target)),
})

/** Repeats the safety checks right before a step, and runs those of its undo, which has no plan of its own. */
export function withSafetyChecks(steps: readonly Step[], run: Run): Step[] {
  const guarded =
    (own: { guard?: Guard }, act: () => Act | null, effects: (pve: PveReader) => Promise<readonly Effect[]>): Guard =>
    async (given) => {
      const pve = withoutPolls(given)
      return (
        (await own.guard?.(pve)) ??
        (await firewallCardChecks(act(), pve)).find(({ level }) => level === 'block')?.says ??
        firstBlock(await effects(pve), run.overrides ?? [], pve)
      )
    }
  return steps.map((step) => {
    const { id, act, undo } = step
    const late = lateEffectsOf(step)
    return {
      ...step,
      ...((late.length > 0 || step.guard !== undefined) && {
        guard: guarded(
          step,
          () => act,
          async () => late,
        ),
      }),
      ...(typeof undo === 'object' &&
        'act' in undo && {
          undo: {
            ...undo,
            guard: guarded(
              undo,
              () => undoActOf(id, undo, run),
              (pve) => readUndoEffects(id, undo, run, pve),
            ),
          },
        }),
    }
  })
}

function undoActOf(stepId: string, undo: Extract<Undo, { act: unknown }>, { steps = [] }: Run): Act | null {
  const planned = undo.act(steps.find(({ id }) => id === stepId)?.before ?? null)
  return planned && resolveKnownOutputs({ steps }, planned)
}

async function readUndoEffects(
  stepId: string,
  undo: Extract<Undo, { act: unknown }>,
  run: Run,
  pve: PveReader,
): Promise<Effect[]> {
  const act = undoActOf(stepId, undo, run)
  const details = undo.effects?.() ?? []
  return [...details, ...(await readOtherEffects(act, details, pve))]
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
