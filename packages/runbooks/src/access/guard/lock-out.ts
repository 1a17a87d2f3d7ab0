import type { RunCheck } from '@steward/contracts'
import { isOwnHolder } from '@steward/contracts'
import { block, listChecks, warn } from '../../define-runbook.ts'
import type { AccessDependent } from '../../pve-reader.ts'
import { say } from '../../say.ts'
import { listNames } from '../../shared/list-names.ts'
import { parsePermissionId, rootUser, userOf, type AccessChange, type AccessConfig } from '../model/config.ts'
import { nameOfPath } from '../model/describe.ts'
import { concerns, type Difference, type Transition } from '../model/differences.ts'
import { administratorsIn, privilegesOf, validUntil } from '../model/evaluate.ts'

export type GuardContext = Transition & {
  actor: string
  differences: readonly Difference[]
  /** Users whose second factor is locked. */
  locked: ReadonlySet<string>
  /** False if PVE has listed only a part of the users and permissions. */
  isComplete: boolean
}

const endsEarlier = ({ before, after, now }: Transition, holder: string) =>
  validUntil(before, holder) >= now && validUntil(after, holder) < validUntil(before, holder)

const lossesOf = ({ differences }: GuardContext, holder: string) =>
  differences.find((difference) => difference.holder === holder)?.paths.filter(({ lost }) => lost.length > 0) ?? []

const namesOf = (paths: Difference['paths'], context: Transition) =>
  paths[0]?.path === '/' ? '/' : listNames(paths.map(({ path }) => nameOfPath(path, context)))

export function lockOutChecks(context: GuardContext): RunCheck[] {
  const { actor, isComplete } = context
  return listChecks(
    endsEarlier(context, actor) ? block('own', say('access.own-account', { id: actor })) : ownPermissionCheck(context),
    (isComplete ? losesLastAdministrator(context) : endsEarlier(context, rootUser)) &&
      block('administrator', say(isComplete ? 'access.last-administrator' : 'access.needs-full-view')),
    actor !== rootUser && endsEarlier(context, rootUser) && warn('root', say('access.without-root')),
  )
}

/** An expiry date only postpones the loss, so it counts too. */
function losesLastAdministrator({ before, after, locked, now }: GuardContext): boolean {
  const lastUntil = (config: AccessConfig) =>
    Math.max(
      now,
      ...administratorsIn(config)
        .filter((user) => !locked.has(user) && !isOwnHolder(user))
        .map((user) => validUntil(config, user)),
    )
  return lastUntil(after) < lastUntil(before)
}

function ownPermissionCheck(context: GuardContext): RunCheck | null {
  const { actor, before, after, changes, isComplete } = context
  if (!isComplete)
    return changes.some((change) => mayCostPermissions(before, change, actor))
      ? block('own', say('access.needs-full-view'))
      : null
  const losses = lossesOf(context, actor)
  if (losses.length === 0) return null
  const isReversible = losses.every(
    ({ path, lost }) =>
      privilegesOf(after, actor, path).has('Permissions.Modify') && !lost.some((name) => name.endsWith('.Audit')),
  )
  const names = namesOf(losses, context)
  return isReversible
    ? warn('own', say('access.own-reduced', { names }))
    : block('own', say('access.own-permissions', { names }))
}

/** Even a grant can, because it replaces inherited roles. Moves between pools have their own check. */
function mayCostPermissions(config: AccessConfig, change: AccessChange, actor: string): boolean {
  const { kind, from, to } = change
  if (kind === 'role') return from !== null
  if (!concerns(config, change, actor)) return false
  return (
    kind === 'permission' || (kind === 'group' && !to) || ['groups', 'privsep'].some((key) => from?.[key] !== to?.[key])
  )
}

/** Runs come and go between a plan and its start, so naming one must not count as a change of the plan. */
export const stopCheck = ({ kind, id, params }: AccessDependent): RunCheck => ({
  ...warn(`${kind}-${id}`, say(`access.stops-${kind}`, params)),
  ...(kind === 'run' && { advisory: true }),
})

/** Also says who keeps a permission because its scheduled removal stops. */
export function stopChecks(dependent: AccessDependent): RunCheck[] {
  const { id, params, removes } = dependent
  if (removes === undefined) return [stopCheck(dependent)]
  const { holder, path } = parsePermissionId(removes)
  const says = say('access.stops-share-end', { ...params, holder, path })
  return [stopCheck(dependent), { ...warn(`share-${id}`, says), advisory: true }]
}

/** Names Steward's token, and each schedule and board, that would stop or lose permissions. */
export const dependentChecks = (context: GuardContext, dependents: readonly AccessDependent[]): RunCheck[] =>
  dependents.flatMap((dependent) => {
    const { kind, id, params, holder, owner = holder } = dependent
    if (endsEarlier(context, holder) || endsEarlier(context, owner)) return stopChecks(dependent)
    if (kind === 'run') return []
    // A shared token only acts where the schedule's owner could.
    const losses = [...lossesOf(context, holder), ...(userOf(holder) === userOf(owner) ? [] : lossesOf(context, owner))]
    return losses.length === 0
      ? []
      : warn(`${kind}-${id}`, say(`access.limits-${kind}`, { ...params, names: namesOf(losses, context) }))
  })

/** The schedule that ends a share removes one exact permission, whatever is granted meanwhile. */
export const pendingRemovalChecks = (
  changes: readonly AccessChange[],
  dependents: readonly AccessDependent[],
): RunCheck[] =>
  dependents.flatMap(({ id, params, removes }) => {
    if (removes === undefined) return []
    const { holder, path } = parsePermissionId(removes)
    const grant = changes.find(
      (change) => change.kind === 'permission' && change.to && change.id.startsWith(`${holder} ${path} `),
    )
    return grant
      ? warn(`removal-${id}`, say(grant.id === removes ? 'access.still-ends' : 'access.no-longer-ends', params))
      : []
  })
