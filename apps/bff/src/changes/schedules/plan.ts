import { createHash } from 'node:crypto'
import type { RunCheck, ScheduleAction, SchedulePlan } from '@steward/contracts'
import { block, listChecks, say, warn, withGeneralWaysOut } from '@steward/runbooks'
import { unixSeconds, type Clock } from '../../runtime/clock.ts'
import { refreshUserAccess } from '../../users/access/permission-refresher.ts'
import { hasPrivilege, mayUseSsh, type Actor } from '../../users/access/actor.ts'
import { assertValidRecurrence, timesBetween } from '../runs/schedule/recurrence.ts'
import type { AccessCheck } from './access.ts'
import type { SshScope } from './action-kind.ts'
import { kindOf, type ActionDeps } from './action-kinds.ts'
import { titleOf } from './guests.ts'
import { planScheduleToken, type ScheduleRequest, type TokenSetUp } from './token.ts'
import { editedRoleChecks } from '../../tokens/own-tokens.ts'

export type PreparedSchedule = SshScope & { plan: SchedulePlan; setUp: TokenSetUp | null }

export type PlanDeps = ActionDeps & { clock: Clock; checkAccess: AccessCheck }

const isBlock = ({ level }: RunCheck): boolean => level === 'block'

/** `* 3 * * *` is a common slip for `0 3 * * *`. */
function everyMinuteChecks(cron: string): RunCheck[] {
  const rest = /^\*(\s.+)/.exec(cron.trim())?.[1]
  return rest === undefined ? [] : [warn('minutes', say('schedule.every-minute', { suggestion: `0${rest}` }))]
}

/** Checks a schedule and works out its token. Sends no changes. */
export async function planSchedule(actor: Actor, request: ScheduleRequest, deps: PlanDeps): Promise<PreparedSchedule> {
  const { action, recurrence } = request
  const { cluster, user } = actor
  const kind = kindOf(action)
  assertValidRecurrence(recurrence)
  await refreshUserAccess(cluster, user, cluster.api(actor.auth), deps.clock)
  const viewer = { ...actor, clusterView: cluster.clusterView(user) ?? actor.clusterView }
  const times = timesBetween(recurrence, { after: unixSeconds(deps.clock), limit: 5 })
  const checks = listChecks(
    times.length === 0 && block('times', say('schedule.never')),
    everyMinuteChecks(recurrence.cron),
    !cluster.sharedPoller() && block('reading-token', say('schedule.no-reading-token')),
    permissionChecks(viewer, action),
  )
  if (!checks.some(isBlock)) checks.push(...(await kind.checks(viewer, action, deps)))
  const { confirmedGuests, sshNodes } = kind.sshScope?.(viewer, action) ?? { confirmedGuests: [], sshNodes: null }
  const hasOwnToken = !kind.sharedToken && !checks.some(isBlock)
  const setUp = hasOwnToken ? await planScheduleToken(viewer, { ...request, confirmedGuests }, deps.checkAccess) : null
  checks.push(...editedRoleChecks(setUp?.editedRole))
  if (setUp && setUp.plan.adminCommands.length > 0) checks.push(warn('admin', say('schedule.needs-admin')))
  const token = setUp?.plan ?? null
  const hash = createHash('sha256')
    .update(JSON.stringify([action, recurrence, token, confirmedGuests]))
    .digest('hex')
  const plan = {
    title: titleOf(action, viewer),
    times,
    checks: withGeneralWaysOut(checks),
    token,
    blocked: checks.some(isBlock),
    hash: hash.slice(0, 32),
  }
  return { plan, setUp, confirmedGuests, sshNodes }
}

/** Nobody can schedule what they may not do by hand. */
export function permissionChecks(actor: Actor, action: ScheduleAction): RunCheck[] {
  const kind = kindOf(action)
  if (kind.isRootOnly && !mayUseSsh(actor.user)) return [block('root', say('schedule.root-only'))]
  const missing = kind.permissions(action).find((need) => !hasPrivilege(actor, need))
  return missing
    ? [block('permission', say('schedule.missing', { privilege: missing.privilege, path: missing.path }))]
    : []
}
