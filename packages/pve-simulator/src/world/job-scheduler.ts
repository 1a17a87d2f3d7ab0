import { runBackupTask } from '../guests/backup.ts'
import { backupLimitOf, parseRetentionRules } from '../guests/retention.ts'
import { findNextRun } from '../sim/calendar.ts'
import type { BackupJobDescription } from './description.ts'
import { isUp, type Node } from './node.ts'
import type { World } from './world.ts'

export const jobCovers = (job: BackupJobDescription, vmid: number, pool: string | undefined): boolean =>
  job.all
    ? !(job.exclude ?? '').split(',').includes(String(vmid))
    : (job.vmid ?? '').split(',').includes(String(vmid)) || (pool !== undefined && job.more?.pool === pool)

/** Starts backup jobs at their times, like pvescheduler. A node that is off or has no quorum misses its turn. */
export function startJobScheduler(world: World, { afterSec = 0 } = {}): void {
  const nextRuns = new WeakMap<BackupJobDescription, number | null>()
  const check = (): void => {
    for (const job of world.jobs) {
      const dueAt = nextRuns.get(job)
      if (dueAt === null || (dueAt !== undefined && dueAt > world.seconds())) continue
      nextRuns.set(job, nextRunOf(job, world))
      if (dueAt !== undefined && job.enabled !== false) for (const node of world.members()) runJob(world, job, node)
    }
  }
  check()
  const { speed } = world.scheduler
  world.scheduler.every(60 * speed, check, (afterSec + 61 - (world.seconds() % 60)) * speed)
}

function nextRunOf({ schedule }: BackupJobDescription, world: World): number | null {
  try {
    return findNextRun(schedule, world.seconds())
  } catch {
    // A world file may have a schedule that the simulator cannot parse.
    return null
  }
}

function runJob(world: World, job: BackupJobDescription, node: Node): void {
  const storage = world.storages.get(job.storage ?? 'local')
  const vmids = world
    .guestsOn(node.name)
    .map(({ vmid }) => vmid)
    .filter((vmid) => jobCovers(job, vmid, world.access.poolOf(vmid)))
  if (!storage || vmids.length === 0 || (job.more?.['node'] ?? node.name) !== node.name) return
  const key = `${job.id}/${node.name}`
  if (!isUp(node) || !world.isWritable(node) || node.services.get('pvescheduler') === 'dead')
    return void world.undeliveredJobs.add(key)
  const mode = job.mode ?? 'snapshot'
  const keep = parseRetentionRules(
    String(job.more?.['prune-backups'] ?? storage.config['prune-backups'] ?? 'keep-all=1'),
  )
  const command = `${job.all ? '--all 1' : vmids.join(' ')} --storage ${storage.id} --mode ${mode} --quiet 1`
  const id = !job.all && vmids.length === 1 ? String(vmids[0]) : ''
  const options = { vmids, storage, mode, command, keep, notes: undefined, speed: 350 * 1024 ** 2 }
  world.tasks.start({ node: node.name, type: 'vzdump', id, authid: 'root@pam' }, async (worker) => {
    try {
      if (storage.offlineOn.has(node.name))
        throw new Error(`could not activate storage '${storage.id}': storage '${storage.id}' is not online`)
      await runBackupTask(world, node, worker, { ...options, remove: backupLimitOf(keep) > 0 })
      world.undeliveredJobs.delete(key)
    } catch (error) {
      world.undeliveredJobs.add(key)
      throw error
    }
  })
}
