import { dependentStoragesOf, type DependentStorage } from '@steward/verdicts'
import type { PveReader } from '../../pve-reader.ts'

/** The guests and jobs include those of the dependent storages. */
export type StorageUsers = {
  dependents: readonly DependentStorage[]
  guests: readonly string[]
  /** IDs of backup jobs; null if the user may not read them. */
  jobs: readonly string[] | null
}

export async function readStorageUsers(storage: string, pve: PveReader): Promise<StorageUsers> {
  const dependents = dependentStoragesOf(storage, await pve.storage.configs())
  const affected = [storage, ...dependents.map(({ id }) => id)]
  const jobs = pve.may('/', 'Sys.Audit') ? await findJobsWritingTo(() => affected, pve) : null
  const guests = await Promise.all(affected.map((id) => pve.storage.guestsOn(id)))
  return { dependents, guests: [...new Set(guests.flat())], jobs: jobs?.map(({ id }) => id) ?? null }
}

/** The backup jobs that write to one of these storages on some node. A job without a storage follows vzdump.conf. */
export async function findJobsWritingTo(
  storagesOn: (node: string) => readonly string[],
  pve: PveReader,
): Promise<{ id: string; enabled: boolean }[]> {
  const nodes = (await pve.cluster.nodes()).filter(({ name }) => storagesOn(name).length > 0)
  const jobs = (nodes.length > 0 ? await pve.cluster.backupJobs() : []).filter(({ settings }) => !settings?.['dumpdir'])
  const defaults = new Map<string, string | undefined>()
  if (jobs.some(({ storage }) => !storage))
    for (const { name: node, online } of nodes) {
      const options = online ? await pve.backup.defaults({ node }) : null
      // Where the file cannot be read, PVE's own default is the most likely target.
      if (!options?.['dumpdir']) defaults.set(node, options?.['storage'] ?? 'local')
    }
  return jobs.filter(({ storage, settings }) =>
    nodes.some(
      ({ name }) =>
        (settings?.['node'] ?? name) === name && storagesOn(name).includes(storage ?? defaults.get(name) ?? ''),
    ),
  )
}

const mostNamed = 20

export const listNames = (names: readonly string[]): string =>
  `${names.slice(0, mostNamed).join(', ')}${names.length > mostNamed ? ' …' : ''}`
