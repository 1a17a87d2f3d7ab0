import type { PveReader } from '../../pve-reader.ts'

export type StorageUsers = {
  guests: readonly string[]
  /** IDs of backup jobs; null if the user may not read them. */
  jobs: readonly string[] | null
}

export async function readStorageUsers(storage: string, pve: PveReader): Promise<StorageUsers> {
  const jobs = pve.may('/', 'Sys.Audit') ? await pve.cluster.backupJobs() : null
  return {
    guests: await pve.storage.guestsOn(storage),
    jobs: jobs?.flatMap((job) => ((job.storage ?? 'local') === storage ? [job.id] : [])) ?? null,
  }
}

const mostNamed = 20

export const listNames = (names: readonly string[]): string =>
  `${names.slice(0, mostNamed).join(', ')}${names.length > mostNamed ? ' …' : ''}`
