import { createHash } from 'node:crypto'
import { propertiesOf, type RunCheck, type RunPlan } from '@steward/contracts'
import {
  aliasesOf,
  apiNamesOf,
  batchRunbookId,
  findRunbook,
  resolveAliases,
  serializePlanIdentity,
} from '@steward/runbooks'
import type { Actor } from '../../../../users/access/actor.ts'
import type { Planner, PreparedPlan } from '../plans.ts'
import { overridesIn } from '../override.ts'
import { ignoredFieldChecks, inputNamesOf, isIgnoredFieldBlock, wouldLimit } from './checks.ts'
import { hiddenFields } from './hidden.ts'
import { isRecord, unknownFields, type IgnoredField } from './unknown.ts'

type Deps = { actor: Actor; makePlan: Planner }
/** An input as the client has sent it, with the unknown fields beside it. */
type SentInput = { input: unknown; unknownFields: readonly IgnoredField[] }

/** Adds checks for the fields of a client's request that the plan ignores. */
export async function reviewIgnoredFields(prepared: PreparedPlan, sent: SentInput, deps: Deps): Promise<PreparedPlan> {
  const { plan, children = [] } = prepared
  const review = { ...deps, compared: new Set<string>() }
  const checks = await checkInput(plan, { ...sent, parents: ['input'] }, review)
  const runs = plan.runbook === batchRunbookId && isRecord(sent.input) ? sent.input['runs'] : null
  for (const [index, child] of Array.isArray(runs) ? children.entries() : []) {
    const input: unknown = propertiesOf(propertiesOf(runs)[index]).input
    const parents = ['input', 'runs', index, 'input']
    checks.push(...(await checkInput(child.plan, { input, unknownFields: [], parents }, review)))
  }
  return { ...prepared, plan: withChecks(plan, checks) }
}

async function checkInput(
  plan: RunPlan,
  { input: sent, unknownFields: beside, parents }: SentInput & Pick<IgnoredField, 'parents'>,
  { compared, ...deps }: Deps & { compared: Set<string> },
): Promise<RunCheck[]> {
  const book = findRunbook(plan.runbook)
  const aliases = aliasesOf(plan.runbook)
  const { input, sentNames } = resolveAliases(aliases, sent)
  if (!book || !isRecord(input) || !isRecord(plan.input)) return []
  const inputNames = inputNamesOf(book.input)
  const validNames = inputNames.flatMap((name) => apiNamesOf(aliases, name))
  const scope = { subject: plan.subject.kind, inputNames }
  const unknown = unknownFields(book.input, input, parents).map((field) =>
    field.parents.length === parents.length ? { ...field, validNames } : field,
  )
  const ignored = [...beside, ...unknown]
  const hidden = plan.blocked ? [] : hiddenFields(book, { sent: input, parsed: plan.input }, deps.actor.clusterView)
  for (const name of hidden) {
    const sentName = sentNames.get(name) ?? name
    const field = { name: sentName, parents, value: input[name], validNames: [sentName, ...validNames] }
    // Each comparison reads PVE again, which a warning is not worth for every child run of a large batch.
    if (compared.has(`${book.id} ${name}`) && !wouldLimit(field, scope)) continue
    compared.add(`${book.id} ${name}`)
    if (await hasNoEffect(plan, name, deps)) ignored.push(field)
  }
  return ignoredFieldChecks(ignored, scope)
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

function withChecks(plan: RunPlan, added: readonly RunCheck[]): RunPlan {
  const checks = [...added, ...plan.checks]
  if (!added.some(isIgnoredFieldBlock)) return { ...plan, checks }
  const { mayOverride: _, ...rest } = plan
  // The plan's `input` lacks the unknown fields. With the real hash, sending both back would start the wider change.
  const hash = createHash('sha256').update(`blocked ${plan.hash}`).digest('hex').slice(0, 32)
  return { ...rest, checks, hash, blocked: true, steps: [] }
}
