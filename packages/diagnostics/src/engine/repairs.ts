import { buildRepairs } from '@steward/causes/repairs'
import type { Repair } from '@steward/contracts'
import type { AnyRule, RuleMatch } from './define-rule.ts'

type Problem = Pick<RuleMatch, 'subject' | 'params' | 'explanation'> & Partial<Pick<RuleMatch, 'evidence'>>

/**
 * The repairs of a problem's cause, then those of its rule. Besides the problem's parameters, they get `rule`, `upid`
 * (the task that it is about), and `part` (what follows the slash in the subject's ID).
 */
export function repairsOf(rule: Pick<AnyRule, 'id' | 'repairs'>, problem: Problem): Repair[] {
  const { subject, params = {}, evidence = [], explanation } = problem
  const [id = '', part = ''] = subject.id.split('/')
  const upid = subject.kind === 'task' ? subject.id : evidence.find(({ what }) => what.startsWith('UPID:'))?.what
  const vmid = Number(subject.kind === 'guest' ? id : params['vmid'])
  const own = buildRepairs('manual' in rule.repairs ? [] : rule.repairs, {
    node: subject.kind === 'node' ? id : params['node']?.toString(),
    vmid: Number.isSafeInteger(vmid) ? vmid : undefined,
    // The parameter `job` may be the job's description.
    values: { ...params, rule: rule.id, part, upid: upid ?? '', ...(subject.kind === 'job' && { job: id }) },
  })
  if (!explanation) return own
  // If the rule knows the cause's repairs too, it may have a better one.
  const ownKeys = new Set(own.map(keyOf))
  const addsNothing = explanation.repairs.every((repair) => repair.kind === 'page' && ownKeys.has(keyOf(repair)))
  return addsNothing ? own : uniqueRepairs([...explanation.repairs, ...own])
}

const keyOf = (repair: Repair): string => JSON.stringify({ ...repair, label: null })

export const uniqueRepairs = (repairs: readonly Repair[]): Repair[] =>
  [...Map.groupBy(repairs, keyOf).values()].flatMap(([first]) => first ?? [])

/** The runbooks whose plans leave this problem out. Only a plan that the problem itself offers lifts its block. */
export function repairingRunbooks(rule: AnyRule, problem: Problem, { blocks }: { blocks: boolean }): string[] {
  const offered = repairsOf(rule, problem).flatMap(({ kind, runbook }) =>
    blocks && kind !== 'plan' ? [] : (runbook ?? []),
  )
  return blocks ? offered : [...offered, ...(rule.alsoRepairedBy ?? [])]
}
