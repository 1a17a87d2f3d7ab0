import type { ApiCall, Handlers } from '../protocol/context.ts'
import { serverError } from '../protocol/errors.ts'
import { applyParameters, fileOf, namedList, refuseIf, requireDigest, visibleFiles, withDigest } from './calls.ts'
import type { FirewallEntry } from './file.ts'
import { ruleErrors } from './validation.ts'

const rulesOf = (call: ApiCall): FirewallEntry[] =>
  call.text('group') ? namedList(call, 'groups').entries : fileOf(call).rules
const errorsOf = (call: ApiCall, rule: FirewallEntry) => ruleErrors(rule, visibleFiles(call), call.vmid > 0)

function validRule(call: ApiCall, former: FirewallEntry): FirewallEntry {
  const rule = applyParameters(call, former)
  refuseIf(errorsOf(call, rule))
  return rule
}

function find(call: ApiCall): { rules: FirewallEntry[]; rule: FirewallEntry; position: number } {
  const [rules, position = 0] = [rulesOf(call), call.number('pos')]
  requireDigest(call, rules)
  const rule = rules[position]
  if (!rule) throw serverError(`no rule at position ${position}`)
  return { rules, rule, position }
}

export const ruleHandlers = (path: string): Handlers => ({
  [`GET ${path}`]: (call) =>
    withDigest(rulesOf(call)).map((rule, pos) => ({ enable: 1, ...rule, pos, errors: errorsOf(call, rule) })),
  // `pos` and `digest` are accepted and ignored.
  [`POST ${path}`]: (call) => rulesOf(call).unshift(validRule(call, { enable: 0 })),
  [`PUT ${path}/{pos}`](call) {
    const { rules, rule, position } = find(call)
    const target = call.number('moveto') ?? position
    const next = target === position ? validRule(call, rule) : rule
    rules.splice(position, 1)
    rules.splice(target > position ? target - 1 : target, 0, next)
  },
  [`DELETE ${path}/{pos}`]: (call) => rulesOf(call).splice(find(call).position, 1),
})
