import { isPveTrue, type StoredSettings } from '@steward/pve-format'
import type { PveReader } from '../pve-reader.ts'

/** Names of the guests and ids of the backup jobs that use a storage now, and could not with its former settings. */
export type ExcludedStorageUsers = { guests: string[]; jobs: string[] }

const serves = (settings: StoredSettings, content: string, node: string | undefined): boolean =>
  !isPveTrue(settings['disable']) &&
  (settings['content']?.split(',').includes(content) ?? true) &&
  (node === undefined || (settings['nodes']?.split(',').includes(node) ?? true))

export async function findExcludedStorageUsers(
  storage: string,
  { now, former }: { now: StoredSettings; former: StoredSettings },
  pve: PveReader,
): Promise<ExcludedStorageUsers> {
  const isLost = (content: string, node: string | undefined) =>
    serves(now, content, node) && !serves(former, content, node)
  const nodes = await pve.cluster.nodes()
  const guests: string[] = []
  for (const { name: node, online } of nodes) {
    if (!online || !['images', 'rootdir', 'iso'].some((content) => isLost(content, node))) continue
    for (const guest of await pve.node.guests(node)) {
      const own = (await pve.guest.disks(guest)).filter(({ volid }) => volid.startsWith(`${storage}:`))
      const contentOf = (volid: string) =>
        volid.includes(':iso/') ? 'iso' : guest.kind === 'lxc' ? 'rootdir' : 'images'
      if (own.some(({ volid }) => isLost(contentOf(volid), node))) guests.push(guest.name)
    }
  }
  const without = nodes.filter(({ name }) => isLost('backup', name)).map(({ name }) => name)
  const jobs = (without.length > 0 ? await pve.cluster.backupJobs() : []).filter((job) => {
    const node = job.settings?.['node']
    return job.enabled && (job.storage ?? 'local') === storage && (node === undefined || without.includes(node))
  })
  return { guests, jobs: jobs.map(({ id }) => id) }
}
