import { propertiesOf, type RunCheck, type RunPlan } from '@steward/contracts'
import { batchRunbookId, fieldsOf, findRunbook, formOf, say, serializePlanIdentity } from '@steward/runbooks'
import { AppError } from '../../../../runtime/app-error.ts'
import { isRecord } from '../../../../runtime/unknown-fields.ts'
import type { Actor } from '../../../../users/access/actor.ts'
import type { Planner, PreparedPlan } from '../plans.ts'
import { overridesIn } from '../override.ts'
import { hiddenFields } from './hidden.ts'

type Deps = { actor: Actor; makePlan: Planner }

/** Warns of the fields of a client's input that have no effect with its other values, and refuses such a limit. */
export async function reviewIgnoredFields(prepared: PreparedPlan, sent: unknown, deps: Deps): Promise<PreparedPlan> {
  const { plan, children = [] } = prepared
  const review = { ...deps, compared: new Set<string>() }
  const checks = await checkInput(plan, { sent, prefix: '' }, review)
  const runs = plan.runbook === batchRunbookId && isRecord(sent) ? sent['runs'] : null
  for (const [index, child] of Array.isArray(runs) ? children.entries() : []) {
    const input: unknown = propertiesOf(propertiesOf(runs)[index]).input
    checks.push(...(await checkInput(child.plan, { sent: input, prefix: `runs.${index}.input.` }, review)))
  }
  return { ...prepared, plan: { ...plan, checks: [...checks, ...plan.checks] } }
}

async function checkInput(
  plan: RunPlan,
  { sent, prefix }: { sent: unknown; prefix: string },
  { compared, ...deps }: Deps & { compared: Set<string> },
): Promise<RunCheck[]> {
  const book = findRunbook(plan.runbook)
  const form = book && formOf(book)
  if (!book || !form || plan.blocked || !isRecord(sent) || !isRecord(plan.input)) return []
  const checks: RunCheck[] = []
  for (const name of hiddenFields(book, { sent, parsed: plan.input }, deps.actor.clusterView)) {
    const isLimit = fieldsOf(form).some((field) => field.name === name && field.isLimit)
    // Each comparison reads PVE again, which a warning is not worth for every child run of a large batch.
    if (compared.has(`${book.id} ${name}`) && !isLimit) continue
    compared.add(`${book.id} ${name}`)
    if (!(await hasNoEffect(plan, name, deps))) continue
    if (isLimit)
      throw new AppError('bad-input', 'A field would have no effect.', {
        reason: { key: 'field-without-effect', params: { name: prefix + name } },
        fields: { [prefix + name]: 'It has no effect with the other values' },
      })
    const field = `input.${prefix}${name}`
    checks.push({ id: `ignored-field:${field}`, level: 'warning', says: say('engine.field-no-effect', { field }) })
  }
  return checks
}

/** Plans again without the field. It does not count if the plan then chooses the same value by itself. */
async function hasNoEffect(plan: RunPlan, name: string, { actor, makePlan }: Deps): Promise<boolean> {
  const { [name]: value, ...input } = propertiesOf(plan.input)
  if (!findRunbook(plan.runbook)?.input.safeParse(input).success) return false
  const { plan: without } = await makePlan(actor, { runbook: plan.runbook, input, override: overridesIn(plan.checks) })
  const calls = ({ steps }: RunPlan) => serializePlanIdentity(steps.map(({ act }) => act))
  const isChosenAnyway = serializePlanIdentity([propertiesOf(without.input)[name]]) === serializePlanIdentity([value])
  return !without.blocked && !isChosenAnyway && calls(without) === calls(plan)
}
