import type { RunCheck } from '@steward/contracts'
import type { StoredSettings } from '@steward/pve-format'
import { block, listChecks } from '../define-runbook.ts'
import { say } from '../say.ts'
import { listNames } from '../shared/list-names.ts'
import { namesOf, withEntry, type HaCluster } from './cluster.ts'
import { activeRulesOf, constraintsOf, firstChoiceOf, parseRule, type Rule } from './placement.ts'

export function unknownNodeChecks(ha: HaCluster, { priorities }: Rule): RunCheck[] {
  const unknown = [...priorities.keys()].filter((node) => !ha.nodes.some(({ name }) => name === node))
  return listChecks(
    unknown.length > 0 && block('nodes', say('storage-config.nodes-unknown', { nodes: listNames(unknown) })),
  )
}

/** What PVE would refuse, or answer by ignoring rules (pve-ha-manager: src/PVE/HA/Rules.pm and its plug-ins). */
export function ruleChecks(before: HaCluster, id: string, to: StoredSettings): RunCheck[] {
  if (before.groups) return [block('groups', say('ha-rule.has-groups'))]
  const ha = withEntry(before, 'rules', { id, to })
  const rule = parseRule(id, to)
  const isChanged = (key: string) => before.rules[id]?.[key] !== to[key]
  const unmanaged = rule.sids.filter((sid) => !(sid in ha.resources))
  return listChecks(
    isChanged('resources') &&
      unmanaged.length > 0 &&
      block('guests', say('ha-rule.unmanaged', { names: namesOf(ha, unmanaged) })),
    isChanged('nodes') && unknownNodeChecks(ha, rule),
    to['disable'] !== '1' && conflictsOf(ha, rule).slice(0, 1),
  )
}

function conflictsOf({ ruleErrors, ...cluster }: HaCluster, rule: Rule): RunCheck[] {
  // PVE also compares it with the rules that it ignores.
  const ha = { ...cluster, ruleErrors: {} }
  if (rule.keep !== 'nodes' && rule.sids.length < 2) return [block('conflict', say('ha-rule.two-guests'))]
  return rule.sids.flatMap((sid) => {
    const { together, nodeRules, apart } = constraintsOf(ha, sid)
    const name = namesOf(ha, [sid])
    const ranked = nodeRules.find((other) => firstChoiceOf(other).length > 0)
    const torn = apart.find(({ sids }) => sids.filter((other) => together.includes(other)).length > 1)
    const crowded = apart.find((other) => !Object.hasOwn(ruleErrors, other.id) && isCrowded(ha, other))
    return listChecks(
      nodeRules.length > 1 &&
        block('conflict', say('ha-rule.two-node-rules', { name, rules: listNames(nodeRules.map(({ id }) => id)) })),
      ranked && together.length + apart.length > 1 && block('conflict', say('ha-rule.ranked', { name, id: ranked.id })),
      torn && block('conflict', say('ha-rule.torn', { id: torn.id })),
      crowded && crowdedCheck(ha, crowded),
    )
  })
}

function crowdedCheck(ha: HaCluster, { id, sids }: Rule): RunCheck {
  const rules = listNames([...new Set(limitsOf(ha, sids).map((rule) => rule.id))])
  return block(
    'conflict',
    say('ha-rule.crowded', { id, ...(sids.length <= ha.nodes.length && { context: 'confined', rules }) }),
  )
}

/** The node rule of each guest. PVE also counts one that is not strict as a limit. */
function limitsOf(ha: HaCluster, sids: readonly string[]): Rule[] {
  const nodeRules = activeRulesOf(ha).filter(({ keep }) => keep === 'nodes')
  return sids.flatMap((sid) => nodeRules.find((rule) => rule.sids.includes(sid)) ?? [])
}

function isCrowded(ha: HaCluster, { sids }: Rule): boolean {
  const limits = limitsOf(ha, sids)
  return (
    sids.length > ha.nodes.length ||
    limits.length > new Set(limits.flatMap(({ priorities }) => [...priorities.keys()])).size
  )
}
