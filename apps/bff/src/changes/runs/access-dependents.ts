import { propertiesOf, traitsOf } from '@steward/contracts'
import { localizerOf, toParams } from '@steward/messages'
import type { RunRecord, AccessDependent } from '@steward/runbooks'
import type { Schedule } from '../../data/store/tables/schedules.ts'
import type { Cluster } from '../../clusters/cluster.ts'
import { isAdminOfAllGuests } from '../../users/access/actor.ts'
import type { BoardTokens } from '../../boards/tokens.ts'
import type { HeldTokensOf } from '../../tokens/own-tokens.ts'
import { targetOf } from '../schedules/guests.ts'
import { scheduleNames } from './messages/index.ts'

export type DependentsOf = (cluster: Cluster, user: string, vmid?: number) => Promise<AccessDependent[]>
type Deps = {
  schedules: () => readonly Schedule[]
  runs: () => readonly RunRecord[]
  boardTokens: () => BoardTokens
  heldTokensOf: HeldTokensOf
}

/** A message cannot contain another, so these are passed as parameters in each language. */
const nameOf = localizerOf(scheduleNames)

function toDependent(
  { id, run, user: holder, recurring, runbook, input }: Schedule,
  cluster: Cluster,
  showsNames: boolean,
): AccessDependent {
  const removal = traitsOf(runbook).endsAccess && { removes: String(propertiesOf(input).id) }
  if (!recurring) return { kind: 'change', id: String(id), holder, ...removal, params: { name: `R-${run}` } }
  const { action } = recurring.definition
  const name = showsNames
    ? targetOf(action, (vmid) => cluster.anyPoller()?.clusterState().guests.get(vmid)?.name ?? null)
    : `#${id}`
  return {
    kind: 'schedule',
    id: String(id),
    holder,
    owner: recurring.owner,
    ...('guests' in action && 'pool' in action.guests && { pool: action.guests.pool }),
    params: {
      ...toParams('action', nameOf(action.kind)),
      ...(name ? { name } : toParams('name', nameOf('all-guests'))),
    },
  }
}

function listsGuest({ recurring }: Schedule, vmid: number): boolean {
  const action = recurring?.definition.action
  return action !== undefined && 'guests' in action && 'vmids' in action.guests && action.guests.vmids.includes(vmid)
}

/** Lists what in Steward relies on a user or token of PVE. Only administrators learn what the others' are about. */
export const createDependentsOf =
  ({ schedules, runs, boardTokens, heldTokensOf }: Deps): DependentsOf =>
  async (cluster, user, vmid) => {
    const { id } = cluster.record
    const isAdmin = isAdminOfAllGuests({ cluster, user })
    const describe = (schedule: Schedule) =>
      toDependent(schedule, cluster, isAdmin || schedule.recurring?.owner === user)
    const inCluster = schedules().filter((schedule) => schedule.cluster === id)
    if (vmid !== undefined)
      return [
        ...inCluster.filter((schedule) => listsGuest(schedule, vmid)).map(describe),
        ...(isAdmin ? await boardTokens().showing(id, vmid) : []).map((board) =>
          ofToken('board', board.id, board.name),
        ),
      ]
    return [
      // A schedule is listed below, with what it does.
      ...(await heldTokensOf(id)).flatMap(({ kind, token, name }) =>
        kind === 'schedule' ? [] : ofToken(kind, token, isAdmin ? name : token),
      ),
      ...inCluster.map(describe),
      ...runs()
        .filter((run) => run.cluster === id && run.parent === null && run.user !== user)
        .map((run): AccessDependent => ({
          kind: 'run',
          id: String(run.id),
          holder: run.user,
          params: { name: `R-${run.id}` },
        })),
    ]
  }

const ofToken = (kind: AccessDependent['kind'], holder: string, name = holder): AccessDependent => ({
  kind,
  id: holder,
  holder,
  params: { name },
})
