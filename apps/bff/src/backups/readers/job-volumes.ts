import { PveError, type PveApi } from '@steward/pve-client'
import { isCloudInitVolume } from '@steward/pve-format'
import type { ConfiguredDisk } from '@steward/runbooks'

export type GuestConfigSummary = { name: string | null; disks: ConfiguredDisk[] }

/**
 * Names and disks of guests by VMID. Every node can read them from the cluster file system through backup jobs, even if
 * the guest's own node does not answer. Empty without permission to read the jobs.
 */
export async function readGuestConfigSummaries(api: PveApi): Promise<Map<number, GuestConfigSummary>> {
  try {
    const jobs = (await api.call('clusterBackup', {})).data
    const found = await Promise.all(jobs.map(async ({ id }) => (await api.call('clusterBackupVolumes', { id })).data))
    return new Map(
      found
        .flatMap(({ children }) => children)
        .filter(({ type }) => type !== 'unknown')
        .map(({ id, name = null, children = [] }) => [
          id,
          {
            name,
            disks: children.flatMap((disk) =>
              disk.name === undefined || isCloudInitVolume(disk.name)
                ? []
                : [{ key: disk.id, volid: disk.name, cdrom: false }],
            ),
          },
        ]),
    )
  } catch (error) {
    if (error instanceof PveError && error.kind !== 'unauthorized') return new Map()
    throw error
  }
}
