import { isPveTrue, parseProperty, type StoredSettings, allowedContentOf } from '@steward/pve-format'
import { dependentStoragesOf } from '@steward/verdicts'
import type { PveReader } from '../../pve-reader.ts'
import { readStorageConfigs } from './resource.ts'
import { findJobsWritingTo } from './users.ts'

/**
 * Names of the guests, and IDs of the jobs and storages, that use a storage now and could not with its former
 * settings. Earlier releases stored only the first two.
 */
export type ExcludedStorageUsers = {
  guests: string[]
  jobs: string[]
  storages?: string[]
  replications?: string[]
  uncheckedJobs?: string[]
}
export const storageUserKinds = ['storages', 'guests', 'jobs', 'replications'] as const

const isOn = (settings: StoredSettings, node: string): boolean =>
  !isPveTrue(settings['disable']) && (settings['nodes']?.split(',').includes(node) ?? true)
const serves = (settings: StoredSettings, content: string, node: string): boolean =>
  isOn(settings, node) && allowedContentOf(settings['content']?.split(',') ?? [content]).includes(content)

/** PVE reads the hook script and the files of cloud-init at every start. */
async function needsSnippetOn(
  storages: readonly string[],
  guest: Parameters<PveReader['guest']['config']>[0],
  pve: PveReader,
): Promise<boolean> {
  if (storages.length === 0) return false
  const { cicustom = '', hookscript = '' } = (await pve.guest.config(guest)).values
  return [hookscript, ...Object.values(parseProperty(cicustom).options)].some((volid) =>
    storages.some((id) => volid.startsWith(`${id}:`)),
  )
}

export async function findExcludedStorageUsers(
  storage: string,
  { now, former }: { now: StoredSettings; former: StoredSettings },
  pve: PveReader,
): Promise<ExcludedStorageUsers> {
  const nodes = await pve.cluster.nodes()
  const leaves = (node: string) => isOn(now, node) && !isOn(former, node)
  const configs = nodes.some(({ name }) => leaves(name)) ? await readStorageConfigs(pve) : []
  const dependents = configs.filter(({ id }) => dependentStoragesOf(storage, configs).some((other) => other.id === id))
  const dependentsLostOn = (node: string) =>
    dependents.flatMap(({ id, settings }) => (leaves(node) && isOn(settings, node) ? [id] : []))
  const lostOn = (node: string, content: string): string[] => [
    ...(serves(now, content, node) && !serves(former, content, node) ? [storage] : []),
    ...dependentsLostOn(node),
  ]
  const losesVolumes = (node: string) =>
    ['images', 'rootdir', 'iso', 'snippets'].some((content) => lostOn(node, content).length > 0)
  const mayReplicate = now['type'] === 'zfspool' && nodes.some(({ name }) => losesVolumes(name))
  const replicationJobs = mayReplicate ? await pve.get('/cluster/replication') : []

  const guests: string[] = []
  const replications: string[] = []
  for (const { name: node, isMember } of nodes) {
    if (!isMember || (!losesVolumes(node) && replicationJobs.length === 0)) continue
    for (const guest of await pve.node.guests(node)) {
      const own = replicationJobs.filter(({ guest: vmid }) => vmid === guest.vmid)
      if (!losesVolumes(node) && own.length === 0) continue
      const disks = await pve.guest.disks(guest)
      const contentOf = (volid: string) =>
        volid.includes(':iso/') ? 'iso' : guest.kind === 'lxc' ? 'rootdir' : 'images'
      const losesDiskOn = (place: string) =>
        disks.some(({ volid }) => lostOn(place, contentOf(volid)).some((id) => volid.startsWith(`${id}:`)))
      if (losesDiskOn(node) || (await needsSnippetOn(lostOn(node, 'snippets'), guest, pve))) guests.push(guest.name)
      replications.push(...own.filter(({ target }) => losesDiskOn(node) || losesDiskOn(target)).map(({ id }) => id))
    }
  }
  const jobs = await findJobsWritingTo((node) => lostOn(node, 'backup'), pve)
  const uncheckedJobs = jobs.unchecked.filter(({ enabled }) => enabled).map(({ name }) => name)
  return {
    guests,
    ...(uncheckedJobs.length > 0 && { uncheckedJobs }),
    jobs: jobs.writing.filter(({ enabled }) => enabled).map(({ name }) => name),
    storages: [...new Set(nodes.flatMap(({ name }) => dependentsLostOn(name)))],
    replications,
  }
}
