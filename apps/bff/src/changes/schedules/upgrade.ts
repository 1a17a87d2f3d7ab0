import { isRecurring, type Recurring } from '../../data/store/tables/schedules.ts'
import type { Scheduler } from '../runs/schedule/scheduler.ts'
import { kindOf } from './action-kinds.ts'
import { grantStepOf } from '../../tokens/own-tokens.ts'
import type { AccountStep, Grant } from '../../tokens/steps.ts'

/** The reading permissions that the schedule would get today. Anything more needs its owner to save it again. */
function missingGrants({ definition, grants, ungrantedPaths = [], paused }: Recurring): Grant[] {
  if (grants.length === 0 || paused?.reason?.key === 'schedule.token-refused') return []
  const today = { confirmedGuests: [], hasCeph: false, mayGrantOnStorages: true, backupStorages: [], isBefore9: false }
  return kindOf(definition.action)
    .grants(definition.action, today)
    .filter(
      ({ path, role }) =>
        role === 'PVEAuditor' &&
        !ungrantedPaths.includes(path) &&
        !grants.some((held) => held.path === path && held.role === role),
    )
}

/** For each schedule of an earlier release: the calls that complete its token. Owner and times stay. */
export function scheduleUpgradeSteps(scheduler: Scheduler, cluster: string): AccountStep[][] {
  const all = () =>
    scheduler
      .all()
      .filter(isRecurring)
      .filter((schedule) => schedule.cluster === cluster)
  const stepOf = (token: string, grant: Grant): AccountStep => {
    const { planned, run } = grantStepOf({ kind: 'schedule', token }, grant)
    return {
      planned,
      async run(api) {
        const result = await run(api)
        const isListed = (await api.call('acl', {})).data.some(
          ({ path, ugid, roleid }) => path === grant.path && ugid === token && roleid === grant.role,
        )
        const schedule = all().find(({ user }) => user === token)
        if (isListed && schedule) {
          const recurring = { ...schedule.recurring, grants: [...schedule.recurring.grants, grant] }
          await scheduler.edit(schedule, { recurring }, () => Promise.resolve())
        }
        return result
      },
    }
  }
  return all()
    .map(({ user, recurring }) => missingGrants(recurring).map((grant) => stepOf(user, grant)))
    .filter((steps) => steps.length > 0)
}
