import { propertiesOf } from '@steward/contracts'
import { PveError, type PveApi } from '@steward/pve-client'
import { TicketExpired, type RunRecord } from '@steward/runbooks'
import type { Cluster } from '../../../clusters/cluster.ts'
import type { Clock } from '../../../runtime/clock.ts'
import { accessFilterOf } from '../../../pve/permissions/visibility.ts'

const lifeMs = 600_000

const isUnderWay = ({ steps }: Pick<RunRecord, 'steps'>): boolean => steps.some(({ state }) => state === 'doing')

/** PVE silently leaves out the disks and backups of a guest that the caller may only audit. */
const mayOmitVolumes = (call: string, args: unknown): boolean =>
  call === 'storageContent' && !['iso', 'vztmpl', 'import'].includes(String(propertiesOf(args).content))

/**
 * After a restart, the read-only account follows the calls that were already sent, so that users need not sign in just
 * to see the result. It never writes, and is only used if it sees everything, because hidden objects would look
 * removed.
 */
export function createReadOnlyFollowers(clock: Clock) {
  const known = new Map<string, { token: string; sees: boolean; until: number }>()

  async function seesAll({ id, token }: { id: string; token: string }, api: PveApi): Promise<boolean> {
    const last = known.get(id)
    if (last?.token === token && last.until > clock.monotonic()) return last.sees
    const permissions = (await api.call('accessPermissions', {})).data
    const sees = accessFilterOf('', permissions, new Set()).seesAll
    known.set(id, { token, sees, until: clock.monotonic() + lifeMs })
    return sees
  }

  return async (record: RunRecord, cluster: Cluster): Promise<PveApi | null> => {
    const { id, token } = cluster.record
    const api = isUnderWay(record) && token !== null ? cluster.reader() : null
    if (!api || token === null || !(await seesAll({ id, token }, api).catch(() => false))) return null
    return {
      ...api,
      async call(...ids) {
        if (mayOmitVolumes(ids[0], ids[1])) throw new TicketExpired('the reading account does not see all volumes')
        try {
          return await api.call(...ids)
        } catch (error) {
          // Data that only the user may read waits for their sign-in.
          if (error instanceof PveError && error.kind === 'forbidden') throw new TicketExpired(error.reason)
          throw error
        }
      },
    }
  }
}
