import { itemsOf, prioritiesOf, ruleError, usesHaGroups, type HaEntry } from '../cluster/ha-placement.ts'
import { requireListDigest, sha1OfJson } from '../guests/digest.ts'
import type { ApiCall, Handlers } from '../protocol/context.ts'
import { noQuorumError, serverError } from '../protocol/errors.ts'

type Kind = 'rule' | 'group'

function listOf({ world }: ApiCall, kind: Kind): HaEntry[] {
  if (kind === 'rule') return world.haRules
  if (!usesHaGroups(world)) throw serverError('cannot index groups: ha groups have been migrated to rules')
  return world.haGroups
}

function entryOf(call: ApiCall, kind: Kind): HaEntry {
  const entry = listOf(call, kind).find((candidate) => candidate[kind] === call.text(kind))
  if (!entry) throw serverError(`no such ha ${kind} '${call.needed(kind)}'`)
  return entry
}

function rowOf(call: ApiCall, kind: Kind, entry: HaEntry): Record<string, unknown> {
  const list = listOf(call, kind)
  const row = { ...entry, digest: sha1OfJson(list) }
  if (kind === 'group') return { ...row, type: 'group' }
  const error = ruleError(call.world, entry)
  return { ...row, order: list.indexOf(entry), ...(error && { errors: { resources: [error] } }) }
}

function checkRule(call: ApiCall, rule: HaEntry): void {
  const { world } = call
  if (usesHaGroups(world)) throw serverError('cannot create ha rule: ha groups have not been migrated yet')
  const unmanaged = itemsOf(call.text('resources')).filter((sid) => world.services.get(sid)?.deleted !== false)
  if (unmanaged.length > 0) throw serverError(`cannot use unmanaged resource(s) ${unmanaged.join(', ')}.`)
  const unknown = [...prioritiesOf({ nodes: call.text('nodes') ?? '' }).keys()].filter((node) => !world.nodes.has(node))
  if (unknown.length > 0) throw serverError(`cannot use non-existent node(s) ${unknown.join(', ')}.`)
  const resources = ruleError(world, rule)
  if (resources)
    throw serverError(`create ha rule failed: 400 Rule '${rule.rule}' is invalid.\nresources: ${resources}`)
}

function write(call: ApiCall, kind: Kind, before?: HaEntry): null {
  const list = listOf(call, kind)
  if (!call.world.isWritable(call.node)) throw noQuorumError()
  if (!before && list.some((other) => other[kind] === call.text(kind)))
    throw serverError(`HA ${kind} '${call.needed(kind)}' already defined`)
  requireListDigest(call, sha1OfJson(list))
  const entry = { ...before }
  for (const key of call.list('delete')) delete entry[key]
  // A rule is only enabled again by delete=disable.
  const ignored = ['delete', 'digest', ...(call.flag('disable') ? [] : ['disable'])]
  for (const [key, value] of Object.entries(call.params))
    if (!ignored.includes(key))
      entry[key] = typeof value === 'number' || typeof value === 'boolean' ? Number(value) : String(value)
  if (kind === 'rule') checkRule(call, entry)
  list[before ? list.indexOf(before) : list.length] = entry
  return null
}

function remove(call: ApiCall, kind: Kind): null {
  const [list, entry] = [listOf(call, kind), entryOf(call, kind)]
  if (!call.world.isWritable(call.node)) throw noQuorumError()
  const user = [...call.world.services.values()].find(
    ({ group, deleted }) => group && !deleted && group === entry.group,
  )
  if (user) throw serverError(`ha group is used by service '${user.sid}'`)
  list.splice(list.indexOf(entry), 1)
  return null
}

const handlersOf = (kind: Kind): Handlers => ({
  [`GET /cluster/ha/${kind}s`]: (call: ApiCall) => listOf(call, kind).map((entry) => rowOf(call, kind, entry)),
  [`GET /cluster/ha/${kind}s/{${kind}}`]: (call: ApiCall) => rowOf(call, kind, entryOf(call, kind)),
  [`POST /cluster/ha/${kind}s`]: (call: ApiCall) => write(call, kind),
  [`PUT /cluster/ha/${kind}s/{${kind}}`]: (call: ApiCall) => write(call, kind, entryOf(call, kind)),
  [`DELETE /cluster/ha/${kind}s/{${kind}}`]: (call: ApiCall) => remove(call, kind),
})

export const haRuleHandlers: Handlers = { ...handlersOf('rule'), ...handlersOf('group') }
