import { parseDisks, type ConfigValues, type LostDisks } from '@steward/pve-format'
import type { NodeInstallation } from '../../data/store/tables/saved-settings.ts'
import type { ClusterPoller } from '../../pve/readers/cluster-poller.ts'

/** The guests that still lack their disks. Steward's token cannot list volumes, so it goes by what happens to a guest. */
export function remainingLostDisks(
  { node, since, lostDisks = [] }: NodeInstallation,
  poller: Pick<ClusterPoller, 'clusterState' | 'gathered'>,
): LostDisks[] {
  const { guests, tasks } = poller.clusterState()
  const restores = [...tasks.values()].filter(
    ({ type, state, startedAt }) =>
      type.endsWith('restore') && (state === 'ok' || state === 'warnings') && startedAt > since,
  )
  return lostDisks.filter(({ vmid, volumes }) => {
    const id = String(vmid)
    const guest = guests.get(id)
    if (guest?.node !== node || guest.state === 'running' || restores.some(({ subject }) => subject === id))
      return false
    const config = poller.gathered().inputs.guestConfigs.read.get(id)?.value.values
    return !config || parseDisks(config).some(({ role, volume }) => role !== 'unused' && volumes.includes(volume))
  })
}

/** The new boot disk has storages of the same names, but not these volumes. */
export function withoutLostDisks(config: ConfigValues, lost: readonly LostDisks[] = []): ConfigValues {
  const gone = parseDisks(config).filter(({ volume }) => lost.some(({ volumes }) => volumes.includes(volume)))
  return Object.fromEntries(Object.entries(config).filter(([key]) => !gone.some((disk) => disk.key === key)))
}
