import type { RunCheck } from '@steward/contracts'
import type { StoredSettings } from '@steward/pve-format'
import type { EntryChange } from '../resource/entries.ts'
import { entryStep } from '../resource/entry-step.ts'
import { block, listChecks, listNames, say, warn, type PveReader, type Step } from '../resource/index.ts'
import { namesOf, rulesNaming, splitPveList, type HaCluster } from './cluster.ts'
import { readHaForPlan } from './read.ts'
import { powerEffectOf } from './resource.ts'
import { haRuleResource } from './rules.ts'

/** PVE refuses to write these, so it has to purge them itself. */
const invalidRules = (ha: HaCluster, sid: string): string[] =>
  rulesNaming(ha, sid).flatMap(([id]) => (Object.hasOwn(ha.ruleErrors, id) ? id : []))

/** A rule is removed with its last guest. One that relates guests needs two. */
const ruleChanges = (ha: HaCluster, sid: string): EntryChange[] =>
  rulesNaming(ha, sid)
    .filter(([id]) => !Object.hasOwn(ha.ruleErrors, id))
    .map(([id, from]) => {
      const others = splitPveList(from['resources']).filter((other) => other !== sid)
      return {
        id,
        from,
        to: others.length < (from['type'] === 'node-affinity' ? 1 : 2) ? null : { ...from, resources: others.join() },
      }
    })

export function removalChecks(ha: HaCluster, sid: string): RunCheck[] {
  const state = ha.guests[sid]?.state ?? ''
  const invalid = invalidRules(ha, sid)
  return listChecks(
    ['fence', 'recovery', 'migrate', 'relocate'].includes(state) && block('ha', say('check.ha-busy', { state })),
    ruleChanges(ha, sid).map(({ id, to }) =>
      warn(`rule-${id}`, say(to ? 'ha.leaves-rule' : 'ha.ends-rule', { id, name: namesOf(ha, [sid]) })),
    ),
    invalid.length > 0 && warn('rules', say('ha.loses-rules', { rules: listNames(invalid) })),
  )
}

/** PVE would purge the guest from its rules. Steps of their own do that first, so that an undo restores them. */
export function removalSteps(ha: HaCluster, sid: string, remove: Step): Step[] {
  const name = namesOf(ha, [sid])
  const former: StoredSettings = ha.resources[sid] ?? {}
  const planned = rulesNaming(ha, sid).map(([id]) => id)

  async function beforeUndo(pve: PveReader) {
    const now = await readHaForPlan(pve, sid)
    const hasChanged = now.guests[sid]?.isRunning !== ha.guests[sid]?.isRunning
    return hasChanged && powerEffectOf(now, { id: sid, from: null, to: former }) ? say('ha.undo-power', { name }) : null
  }

  const { undo } = remove
  return [
    ...ruleChanges(ha, sid).map((change) =>
      entryStep(haRuleResource, change, {
        id: `rule-${change.id}`,
        title: say(change.to ? 'ha.step-leave' : 'ha.step-end', { id: change.id, name }),
      }),
    ),
    {
      ...remove,
      guard: async (pve) => (await whyInRules(pve, sid, planned)) ?? (await remove.guard?.(pve)) ?? null,
      undo: typeof undo === 'object' && 'act' in undo ? { ...undo, guard: beforeUndo } : undo,
    },
  ]
}

/** Stops a removal that would purge the guest from rules that the user has not been shown. */
export async function whyInRules(pve: PveReader, sid: string, shown: readonly string[] = []) {
  const rules = (await pve.cluster.haRulesOf(sid)).filter((id) => !shown.includes(id) && !id.startsWith('ha-group-'))
  return rules.length > 0 ? say('ha.new-rules', { rules: listNames(rules) }) : null
}
