import { markReplicated, unreplicatedRollback } from '../guests/snapshot-limits.ts'
import type { ApiCall, Handlers } from '../protocol/context.ts'
import { serverError } from '../protocol/errors.ts'
import type { ReplicationDescription } from '../world/description.ts'
import { isNodeVisibleTo } from '../world/node.ts'

type Row = Record<string, unknown>

/** PVE may correct the jobs while it lists them, so it needs their lock (pve-guest-common: src/PVE/ReplicationState.pm). */
async function replication(call: ApiCall): Promise<Row[]> {
  if (!call.world.isWritable(call.node)) {
    await call.world.scheduler.sleep(10)
    throw serverError("cfs-lock 'file-replication_cfg' error: no quorum!")
  }
  return call.world.replications
    .filter((job) => job.source === call.node.name)
    .map((job) => {
      const lastTry = call.world.seconds() - (job.lastTryAge ?? 400)
      const rolledBackAt = unreplicatedRollback(call.world, call.world.guests.get(job.guest))?.at
      return {
        id: job.id,
        guest: job.guest,
        source: job.source,
        target: job.target,
        schedule: job.schedule ?? '*/15',
        type: 'local',
        jobnum: job.id.split('-')[1] ?? '0',
        vmtype: call.world.guests.get(job.guest)?.type ?? 'qemu',
        last_sync: (rolledBackAt ?? call.world.seconds()) - (job.lastSyncAge ?? 400),
        last_try: lastTry,
        next_sync: nextSync(call, job, lastTry),
        ...(job.disable ? { disable: 1 } : {}),
        duration: 4.2,
        fail_count: job.fail_count ?? 0,
        ...(job.error === undefined ? {} : { error: job.error }),
      }
    })
}

/**
 * When a replication job runs next. It waits longer after each failure, and never runs while its target is offline
 * (pve-guest-common: src/PVE/ReplicationState.pm).
 */
function nextSync({ world, node }: ApiCall, job: ReplicationDescription, lastTry: number): number {
  const failures = job.fail_count ?? 0
  if (failures > 0) {
    const target = world.nodes.get(job.target)
    return target?.member && isNodeVisibleTo(node, target) ? lastTry + 60 * (failures <= 3 ? 5 * failures : 30) : 0
  }
  const every = 60 * Number(/^\*\/(\d+)$/.exec(job.schedule ?? '')?.[1] ?? 15)
  return (Math.floor(lastTry / every) + 1) * every
}

/**
 * Without `force`, the job waits for its source node to clean up, which an offline node never does (pve-manager:
 * PVE/API2/ReplicationConfig.pm).
 */
function remove(call: ApiCall): null {
  const { world } = call
  if (!world.isWritable(call.node)) throw serverError("cfs-lock 'file-replication_cfg' error: no quorum!")
  const job = world.replications.find(({ id }) => id === call.text('id'))
  const vmid = /^\d+/.exec(call.needed('id'))?.[0] ?? ''
  if (world.pve !== '8.4') call.need(`/vms/${vmid}`, 'VM.Replicate')
  if (!job) throw serverError(`no such replication job '${call.needed('id')}'`)
  const drop = () => {
    world.replications = world.replications.filter((one) => one !== job)
  }
  if (call.flag('force')) drop()
  else if (world.nodes.get(job.source)?.power === 'on') world.scheduler.after(30, drop)
  return null
}

/** PVE's scheduler starts the job within a minute (pve-manager: PVE/API2/Replication.pm, schedule_now). */
function scheduleNow(call: ApiCall): null {
  const { world } = call
  const id = call.needed('id')
  if (world.pve !== '8.4') call.need(`/vms/${id.split('-')[0] ?? ''}`, 'VM.Replicate')
  const job = world.replications.find((one) => one.id === id)
  const guest = job && world.guests.get(job.guest)
  if (!job || !guest) throw serverError(`no such replication job '${id}'`)
  if (!job.fail_count && world.nodes.get(job.target)?.power === 'on')
    world.scheduler.after(30, () => markReplicated(guest))
  return null
}

export const replicationHandlers: Handlers = {
  'POST /nodes/{node}/replication/{id}/schedule_now': scheduleNow,
  'GET /nodes/{node}/replication': replication,
  'DELETE /cluster/replication/{id}': remove,
}
