import { parseVmidList } from '@steward/pve-format'
import { acceptedJobId } from '../../backup-job/job.ts'
import { vmidOf } from '../../replication/resource.ts'
import { withEdits, type Entry } from '../../resource/entries.ts'
import { say } from '../../say.ts'
import { listNames } from '../../shared/list-names.ts'
import type { Context, Part } from '../context.ts'
import type { GuestPlan } from '../guests/read.ts'
import type { StoragePlan } from '../storages/read.ts'
import { retentionEdits } from '../storages/settings.ts'
import { additions, edited, readList, type ListChange } from './lists.ts'

export type JobPlan = {
  /** Before a join. */
  pauses: ListChange[]
  added: ListChange[]
  /** The jobs that were enabled, and that the user resumes. */
  paused: { backups: string[]; replications: string[] }
}

export const isJobEnabled = ({ settings }: Entry): boolean => settings['enabled'] !== '0' && settings['disable'] !== '1'
const idsOf = (entries: readonly Entry[]): string[] => entries.map(({ id }) => id)

/** Backup jobs that also serve other nodes keep running. */
async function readMemberJobs(
  { node, pve, former, isJoining }: Context,
  guests: readonly GuestPlan[],
): Promise<JobPlan> {
  const isOwn = (vmid: number) => guests.some((guest) => guest.vmid === vmid && guest.way !== 'elsewhere')
  const affects = {
    job: ({ settings }: Entry) =>
      settings['node'] === node || (settings['vmid'] !== undefined && parseVmidList(settings['vmid']).every(isOwn)),
    // PVE turns a job around when its guest has moved to the target.
    replication: ({ id, settings }: Entry) =>
      !settings['remove_job'] && ([settings['target'], settings['source']].includes(node) || isOwn(vmidOf(id))),
  }
  async function read(list: keyof typeof affects, edits: Record<string, string>) {
    const jobs = (await readList(pve, list)).filter(affects[list])
    const wereEnabled = idsOf((await readList(former, list)).filter(isJobEnabled))
    return {
      pauses: isJoining ? jobs.filter(isJobEnabled).map((job) => edited(list, job, edits)) : [],
      ids: idsOf(jobs.filter((job) => (isJobEnabled(job) ? isJoining : wereEnabled.includes(job.id)))),
    }
  }
  const [backups, replications] = [await read('job', { enabled: '0' }), await read('replication', { disable: '1' })]
  return {
    pauses: [...backups.pauses, ...replications.pauses],
    added: [],
    paused: { backups: backups.ids, replications: replications.ids },
  }
}

/** A job that names a lost guest would fail every night. */
const presentVmids = (list: string | undefined, guests: readonly GuestPlan[]): string | null =>
  parseVmidList(list ?? '')
    .flatMap((former) => guests.find(({ formerVmid, way }) => formerVmid === former && way !== 'lost')?.vmid ?? [])
    .join() || null

export async function readJobPlan(
  context: Context,
  guests: readonly GuestPlan[],
  storages: readonly StoragePlan[],
): Promise<Part<JobPlan>> {
  if (context.isMember) return { plan: await readMemberJobs(context, guests) }
  const present = await readList(context.pve, 'job')
  const saved = (await readList(context.former, 'job')).map(({ id, settings }) => ({
    id: acceptedJobId(id),
    settings: withEdits(settings, {
      ...retentionEdits(settings),
      // PVE 8 ignores these two, and PVE 9 refuses them.
      'notification-policy': null,
      'notification-target': null,
      // A job from vzdump.cron lists these beside its schedule, and PVE refuses both together.
      starttime: null,
      dow: null,
      vmid: presentVmids(settings['vmid'], guests),
      exclude: presentVmids(settings['exclude'], guests),
    }),
  }))
  const isPossible = ({ settings: { storage, vmid, pool, all } }: Entry) =>
    Boolean(vmid ?? pool ?? all === '1') &&
    (!storage || storages.some(({ id, isUsable }) => id === storage && isUsable))
  const missing = saved.filter(({ id }) => !idsOf(present).includes(id))
  const added = missing.filter(isPossible).map(({ id, settings }) => ({ id, settings: { ...settings, enabled: '0' } }))
  const disabled = idsOf([...added, ...present].filter((job) => !isJobEnabled(job)))
  const left = idsOf(missing.filter((job) => !isPossible(job)))
  const backups = idsOf(saved.filter(isJobEnabled)).filter((id) => disabled.includes(id))
  return {
    plan: { pauses: [], added: additions('job', added), paused: { backups, replications: [] } },
    todo: [left.length > 0 && say('rebuild.todo-jobs', { names: listNames(left) })],
  }
}
