import type { RunCheck } from '@steward/contracts'
import { dependentStoragesOf, type DependentStorage } from '@steward/verdicts'
import { warn } from '../../define-runbook.ts'
import type { PveReader } from '../../pve-reader.ts'
import { say } from '../../say.ts'
import { listNames } from '../../shared/list-names.ts'
import { readStorageConfigs } from './resource.ts'

/** The guests and jobs include those of the dependent storages. */
export type StorageUsers = {
  dependents: readonly DependentStorage[]
  guests: readonly string[]
  /** Names of backup jobs; null if the user may not read them. */
  jobs: readonly string[] | null
  /** Jobs whose storage could not be read. */
  uncheckedJobs: readonly string[]
}

export async function readStorageUsers(storage: string, pve: PveReader): Promise<StorageUsers> {
  const dependents = dependentStoragesOf(storage, await readStorageConfigs(pve))
  const affected = [storage, ...dependents.map(({ id }) => id)]
  const jobs = pve.may('/', 'Sys.Audit') ? await findJobsWritingTo(() => affected, pve) : null
  const guests = await Promise.all(affected.map((id) => pve.storage.guestsOn(id)))
  return {
    dependents,
    guests: [...new Set(guests.flat())],
    jobs: jobs?.writing.map(({ name }) => name) ?? null,
    uncheckedJobs: jobs?.unchecked.map(({ name }) => name) ?? [],
  }
}

/** The backup jobs that write to one of these storages on some node. A job without a storage follows vzdump.conf. */
export async function findJobsWritingTo(
  storagesOn: (node: string) => readonly string[],
  pve: PveReader,
): Promise<Record<'writing' | 'unchecked', { id: string; name: string; enabled: boolean }[]>> {
  const nodes = (await pve.cluster.nodes()).filter(({ name }) => storagesOn(name).length > 0)
  const jobs = (nodes.length > 0 ? await pve.get('/cluster/backup') : []).flatMap(
    ({ id, comment, enabled, storage, node, dumpdir }) =>
      dumpdir ? [] : [{ id, name: comment?.trim() || id, enabled: enabled !== 0, storage, node }],
  )
  const defaults = new Map<string, string | undefined>()
  if (jobs.some(({ storage }) => !storage))
    for (const { name: node, isMember } of nodes) {
      const options = isMember ? await pve.backup.defaults({ node }) : null
      if (options) defaults.set(node, options['storage'])
    }
  const nodesOf = ({ node }: (typeof jobs)[number]) =>
    nodes.map(({ name }) => name).filter((name) => (node ?? name) === name)
  const writing = jobs.filter((job) =>
    nodesOf(job).some((node) => storagesOn(node).includes(job.storage ?? defaults.get(node) ?? '')),
  )
  const unchecked = jobs.filter(
    (job) => !job.storage && !writing.includes(job) && nodesOf(job).some((node) => !defaults.has(node)),
  )
  return { writing, unchecked }
}

export const uncheckedJobChecks = (jobs: readonly string[] = []): RunCheck[] =>
  jobs.length === 0
    ? []
    : [{ ...warn('jobs-unchecked', say('storage-config.jobs-unchecked', { names: listNames(jobs) })), unchecked: true }]
