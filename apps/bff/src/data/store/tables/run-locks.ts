import type { RunLock } from '@steward/contracts'
import { hasRunEnded, isActive, type RunRecord } from '@steward/runbooks'
import type { Database } from '../database.ts'
import type { RunCheckpoint, StoredPlan, StoredRun } from './stored-run.ts'

/**
 * The values of `runs.active`: how a run locks its objects. Only one run may change an object at a time, which the
 * database enforces (`run_conflicts`).
 */
export const lockState = { ended: 0, locked: 1, waiting: 2 } as const
export const lockStateOf = (record: Omit<RunRecord, 'id'>) =>
  hasRunEnded(record) ? lockState.ended : isActive(record) ? lockState.locked : lockState.waiting

export const lockKey = ({ kind, id }: Pick<RunLock, 'kind' | 'id'>) => `${kind}/${id}`
export const locksOf = ({ holds, subject }: StoredPlan): readonly RunLock[] => holds ?? [subject]

/** Whether two runs conflict: the in-memory equivalent of the `run_conflicts` view. */
export function runsConflict(run: StoredRun, other: StoredRun): boolean {
  const [a, b] = [run.record, other.record]
  if (a.id === b.id || a.parent === b.id || b.parent === a.id) return false
  const keyIn = (cluster: string, lock: RunLock) => `${lock.cluster ?? cluster} ${lockKey(lock)}`
  const theirs = new Map(locksOf(other.plan).map((lock) => [keyIn(b.cluster, lock), lock]))
  return locksOf(run.plan).some((lock) => {
    const same = theirs.get(keyIn(a.cluster, lock))
    return same !== undefined && !(same.shared && lock.shared)
  })
}

/** Rolls back the transaction of a run whose plan is based on objects that another run has changed since. */
export class InterveningRunError extends Error {
  readonly by: number
  constructor(by: number) {
    super(`R-${by}`)
    this.by = by
  }
}

export async function findLockingRun(
  database: Database,
  cluster: string,
  requested: readonly RunLock[],
): Promise<number | null> {
  for (const lock of requested) {
    const other = await database
      .selectFrom('run_holds')
      .select('run')
      .where('run_holds.cluster', '=', lock.cluster ?? cluster)
      .where('run_holds.subject', '=', lockKey(lock))
      .where('run_holds.shared', '<=', lock.shared ? 0 : 1)
      .where('run', 'in', database.selectFrom('runs').select('id').where('active', '=', lockState.locked))
      .executeTakeFirst()
    if (other) return other.run
  }
  return null
}

type InterventionQuery = { cluster: string; locks: readonly RunLock[]; since: RunCheckpoint; own?: number }
export async function findInterveningRun(
  from: Pick<Database, 'selectFrom'>,
  { cluster, locks: requested, since, own = 0 }: InterventionQuery,
): Promise<number | null> {
  const candidates = from
    .selectFrom('runs')
    .select('id')
    .where((where) => where.or([where('id', '>', since.last), where('id', 'in', [...since.active.keys()])]))
  for (const lock of requested) {
    const others = await from
      .selectFrom('run_holds')
      .innerJoin('runs', 'runs.id', 'run_holds.run')
      .select(['runs.id', 'runs.active'])
      .where('run_holds.cluster', '=', lock.cluster ?? cluster)
      .where('run_holds.subject', '=', lockKey(lock))
      .where('run_holds.shared', '<=', lock.shared ? 0 : 1)
      // Active runs are excluded: their locks already block other runs.
      .where('runs.active', '!=', lockState.locked)
      .where('run_holds.run', 'in', candidates)
      .where('runs.id', '!=', own)
      .execute()
    const other = others.find(
      ({ id, active }) => id > since.last || active !== (since.active.get(id) ?? lockState.ended),
    )
    if (other) return other.id
  }
  return null
}

/**
 * Throws if another run has changed the objects. Checked after they are locked, so that no run can slip in
 * afterwards.
 */
export async function assertNoInterveningRun(
  transaction: Pick<Database, 'selectFrom'>,
  query: InterventionQuery & { own: number },
) {
  const other = await findInterveningRun(transaction, query)
  if (other !== null) throw new InterveningRunError(other)
}

export async function insertLocks(
  transaction: Pick<Database, 'insertInto'>,
  { id, cluster, plan }: { id: number; cluster: string; plan: StoredPlan },
) {
  for (const lock of locksOf(plan))
    await transaction
      .insertInto('run_holds')
      .values({
        run: id,
        cluster: lock.cluster ?? cluster,
        subject: lockKey(lock),
        shared: lock.shared ? 1 : 0,
      })
      .onConflict((same) => same.doNothing())
      .execute()
}
