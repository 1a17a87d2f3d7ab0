import type { RunCheck, RunPlan } from '@steward/contracts'
import { AppError } from '../../../runtime/app-error.ts'
import { isAdmin, type Actor } from '../../../users/access/actor.ts'
import { toEngineError } from '../execute/errors.ts'
import { hasPermissionsNow } from './missing-permissions.ts'

/** Throws unless the actor may override checks. PVE is queried, because stored permissions may be a minute old. */
export async function assertMayOverride(actor: Actor): Promise<void> {
  const need = { path: '/', privilege: 'Sys.Modify' }
  const isAllowed =
    actor.kind === 'user' &&
    (await hasPermissionsNow(actor, [need]).catch((error: unknown) => {
      throw toEngineError(error)
    }))
  if (!isAllowed)
    throw new AppError('forbidden', 'Only a signed-in user with Sys.Modify on / can override a block.', {
      reason: { key: 'override-forbidden' },
    })
}

/** The keys of all blocks that were overridden. */
export const overridesIn = (checks: readonly RunCheck[]): string[] => [
  ...new Set(
    checks
      .filter(({ overridden }) => overridden)
      .flatMap(({ overrideKey = [], problemKey = [] }) => [overrideKey, problemKey].flat()),
  ),
]

/** Sets `mayOverride` if an override would lift everything that blocks the plan, or its blocked child runs. */
export function withOverrideKeys(plan: RunPlan, children: readonly RunPlan[] = []): RunPlan {
  const blocked = children.length > 0 ? children.filter((child) => child.blocked) : [plan]
  const blocks = blocked.flatMap(({ checks }) => checks.filter(({ level }) => level === 'block'))
  const keys = blocks.flatMap(({ overrideKey }) => overrideKey ?? [])
  if (!plan.blocked || plan.missing.length > 0 || keys.length === 0 || keys.length < blocks.length) return plan
  return { ...plan, mayOverride: [...new Set([...overridesIn(plan.checks), ...keys])] }
}

/** Offers the override only to users who may use it, and requires the typed name once it is used. */
export function withOverrideOffer(plan: RunPlan, actor: Actor): RunPlan {
  const { mayOverride, ...rest } = plan
  const isUsed = overridesIn(plan.checks).length > 0
  return {
    ...rest,
    ...(mayOverride && actor.kind === 'user' && isAdmin(actor) && { mayOverride }),
    confirm: plan.confirm ?? (isUsed ? nameOf(plan, actor) : null),
  }
}

function nameOf({ subject: { kind, id } }: RunPlan, { cluster, clusterView }: Actor): string {
  if (kind === 'guest') return clusterView.poller.clusterState().guests.get(id)?.name ?? id
  return kind === 'node' || kind === 'storage' ? id : cluster.record.name
}
