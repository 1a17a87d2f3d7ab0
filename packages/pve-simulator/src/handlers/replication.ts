import { markReplicated, unreplicatedRollback } from '../guests/snapshot-limits.ts'
import type { ApiCall, Handlers } from '../protocol/context.ts'
import { serverError } from '../protocol/errors.ts'
import { isNodeVisibleTo } from '../world/node.ts'
import type { ReplicationJob } from '../world/world.ts'
import { jobSettings, needReplicate, replaceJob, runSoon } from './storage/replication-config.ts'

type Row = Record<string, unknown>

/** PVE may correct the jobs while it lists them, so it needs their lock (pve-guest-common: src/PVE/ReplicationState.pm). */
async function replication(call: ApiCall): Promise<Row[]> {
  if (!call.world.isWritable(call.node)) {
    await call.world.scheduler.sleep(10)
    throw serverError("cfs-lock 'file-replication_cfg' error: no quorum!")
  }
  return call.world.replications
    .filter((job) => job.source === call.node.name && call.may(`/vms/${job.guest}`, 'VM.Audit'))
    .map((job) => {
      const lastTry = job.isDue ? 0 : (latestRun(call, job) ?? call.world.seconds() - (job.lastTryAge ?? 400))
      const rolledBackAt = unreplicatedRollback(call.world, call.world.guests.get(job.guest))?.at
      const age = job.lastSyncAge ?? 400
      return {
        ...jobSettings(job),
        jobnum: job.id.split('-')[1] ?? '0',
        vmtype: call.world.guests.get(job.guest)?.type ?? 'qemu',
        last_sync: rolledBackAt ? rolledBackAt - age : (latestRun(call, job) ?? call.world.seconds() - age),
        last_try: lastTry,
        next_sync: nextSync(call, job, lastTry),
        duration: 4.2,
        fail_count: job.fail_count ?? 0,
        ...(job.error === undefined ? {} : { error: job.error }),
      }
    })
}

/** For a job that was added or run through the API. The others keep the ages from their description. */
const latestRun = ({ world }: ApiCall, { syncedAt }: ReplicationJob): number | undefined =>
  syncedAt && Math.max(syncedAt, world.seconds() - 400)

/**
 * When a replication job runs next. It waits longer after each failure, and never runs while its target is offline
 * (pve-guest-common: src/PVE/ReplicationState.pm).
 */
function nextSync({ world, node }: ApiCall, job: ReplicationJob, lastTry: number): number {
  const failures = job.fail_count ?? 0
  if (failures > 0) {
    const target = world.nodes.get(job.target)
    return target?.member && isNodeVisibleTo(node, target) ? lastTry + 60 * (failures <= 3 ? 5 * failures : 30) : 0
  }
  const every = 60 * Number(/^\*\/(\d+)$/.exec(job.schedule ?? '')?.[1] ?? 15)
  return (Math.floor(lastTry / every) + 1) * every
}

/** PVE's scheduler starts the job within a minute (pve-manager: PVE/API2/Replication.pm, schedule_now). */
function scheduleNow(call: ApiCall): null {
  const { world } = call
  const id = call.needed('id')
  needReplicate(call)
  const job = world.replications.find((candidate) => candidate.id === id)
  const guest = job && world.guests.get(job.guest)
  if (!job || !guest) throw serverError(`no such replication job '${id}'`)
  replaceJob(world, id, (other) => ({ ...other, isDue: true }))
  runSoon(world, id, () => markReplicated(guest))
  return null
}

export const replicationHandlers: Handlers = {
  'POST /nodes/{node}/replication/{id}/schedule_now': scheduleNow,
  'GET /nodes/{node}/replication': replication,
}
