import type { BackupJob } from './replies.ts'

type Selection = Pick<BackupJob, 'all' | 'exclude' | 'pool' | 'vmid' | 'node'>
type Guest = { vmid: number; node: string; pool: string | null }

export const parseVmidList = (list: string | undefined): number[] => (list?.match(/\d+/g) ?? []).map(Number)

/** How a job selects its guests. A pool wins over a list, and a list over "all" (pve-manager: PVE/VZDump.pm). */
export const backupJobSelection = ({ all, exclude, pool, vmid }: Selection): 'pool' | 'some' | 'all' =>
  pool ? 'pool' : !vmid && (all === 1 || exclude) ? 'all' : 'some'

/** The guests that a job selects, whether or not it is enabled. */
export function guestsOfBackupJob<Row extends Guest>(job: Selection, guests: readonly Row[]): Row[] {
  const selection = backupJobSelection(job)
  const listed = new Set(parseVmidList(selection === 'all' ? job.exclude : job.vmid))
  return guests.filter(
    ({ vmid, node, pool }) =>
      (!job.node || node === job.node) &&
      (selection === 'pool' ? pool === job.pool : listed.has(vmid) === (selection === 'some')),
  )
}
