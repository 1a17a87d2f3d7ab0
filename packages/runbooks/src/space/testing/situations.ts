import type { BackupFile, ListedVolume, ThinPoolNow } from '../../pve-reader.ts'
import { backup, gib } from '../../testing/samples.ts'
import { combine, readerFor, type Situation } from '../../testing/situation.ts'
import { surveySpace } from '../survey.ts'

export const filled = (percent: number): Situation => ({
  'space.usage': { used: percent * gib, free: (100 - percent) * gib, total: 100 * gib },
})

export const listed = (file: BackupFile): ListedVolume => ({ ...file, content: 'backup', used: null, notes: '' })
export const volume = (volid: string, gibs: number, changes: Partial<ListedVolume> = {}): ListedVolume => ({
  ...listed(backup(10)),
  volid,
  bytes: gibs * gib,
  content: /:([a-z]+)\//.exec(volid)?.[1] ?? 'images',
  vmid: Number(/vm-(\d+)/.exec(volid)?.[1]) || null,
  ...changes,
})
export const holding = (...volumes: ListedVolume[]): Situation => ({
  'space.volumes': volumes,
  'storage.files': volumes,
})

/** `nas` holds nothing but daily backups of this size, which the job `nightly` writes with these rules. */
export function onlyBackups(count: number, gibs: number, rules = 'keep-all=1'): Situation {
  const files = Array.from({ length: count }, (_, age) => backup(19 - age, { bytes: gibs * gib }))
  return {
    ...filled(count * gibs),
    ...holding(...files.map(listed)),
    jobs: { nightly: { all: '1', storage: 'nas', 'prune-backups': rules } },
    'backup.toPrune': (_, rule) => files.slice(Number(/\d+/.exec(rule)?.[0])).map(({ volid }) => volid),
  }
}

/** The storage `fast` is the thin pool ssd/guests, with this usage in percent. */
export const thinPool = (data: number, metadata: number, changes: Partial<ThinPoolNow> = {}): Situation => ({
  ...filled(data),
  storageConfigs: [{ id: 'fast', settings: { type: 'lvmthin', vgname: 'ssd', thinpool: 'guests' }, key: null }],
  'space.thinPools': [
    {
      name: 'ssd/guests',
      isActive: true,
      data: { size: 100 * gib, used: data * gib },
      metadata: { size: gib, used: (metadata * gib) / 100 },
      groupFree: 16 * gib,
      ...changes,
    },
  ],
})

/** Without a storage, the root disk. */
export const surveyOf = (storage: string | undefined, ...situations: Situation[]) =>
  surveySpace(readerFor(combine(filled(97), ...situations)), { node: 'alder', storage })

/** The request that ticks all proposals whose IDs match. */
export async function ticking(
  storage: string | undefined,
  ids: RegExp,
  ...situations: Situation[]
): Promise<Situation> {
  const proposals = (await surveyOf(storage, ...situations))?.proposals.flatMap(({ id }) => (ids.test(id) ? id : []))
  return combine(filled(97), ...situations, { input: { node: 'alder', storage, proposals } })
}

/** A root disk on ZFS with 7 GiB of its own. The storage `nas` is the installer's dataset beside it. */
export function zfsRoot(freeGib: number, path = '/var/lib/vz'): Situation {
  const usage = (used: number) => ({ used: used * gib, free: freeGib * gib, total: (used + freeGib) * gib })
  const [root, beside] = [usage(7), usage(93 - freeGib)]
  return {
    storageConfigs: [{ id: 'nas', settings: { type: 'dir', path }, key: null }],
    'space.polledSizes': [root, { storage: 'nas', ...beside }],
    'space.usage': ({ storage }) => (storage === undefined ? root : beside),
  }
}
