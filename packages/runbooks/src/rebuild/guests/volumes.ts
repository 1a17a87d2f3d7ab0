import { isDataDisk, parseDisks, type ConfigValues, type Disk } from '@steward/pve-format'
import type { SurveyedStorage } from '../storages/read.ts'

/** `missing`: neither found, nor declared lost by the user. */
export type Volumes = Record<'kept' | 'lost' | 'missing', Disk[]>

/** The volumes with a guest's data. PVE makes a cloud-init drive again at each start. */
export const dataVolumesOf = (values: ConfigValues): Disk[] =>
  parseDisks(values).filter(
    (disk) => disk.storage !== null && (isDataDisk(disk) || disk.role === 'efi' || disk.role === 'tpm'),
  )

/** `isListed`: PVE has the guest. Otherwise a volume of that name on the new boot disk is another guest's. */
export function sortVolumes(values: ConfigValues, storages: readonly SurveyedStorage[], isListed: boolean): Volumes {
  function stateOf({ storage: id, volume }: Disk): keyof Volumes {
    const storage = storages.find((candidate) => candidate.id === id)
    if (storage?.seen?.includes(volume) && (isListed || storage.state !== 'boot')) return 'kept'
    if (storage?.state === 'boot' || storage?.state === 'lost') return 'lost'
    // PVE takes a volume without a guest for a VM's, and hides it on a storage that is only for containers.
    const isHidden = !isListed && storage?.state === 'ready' && !storage.content.includes('images')
    return (storage?.state === 'found' && !storage.seen) || isHidden ? 'kept' : 'missing'
  }
  const byState = Map.groupBy(dataVolumesOf(values), stateOf)
  return { kept: byState.get('kept') ?? [], lost: byState.get('lost') ?? [], missing: byState.get('missing') ?? [] }
}

export const areAllSeen = (disks: readonly Disk[], storages: readonly SurveyedStorage[]): boolean =>
  disks.every(({ volume }) => storages.some(({ seen }) => seen?.includes(volume)))
