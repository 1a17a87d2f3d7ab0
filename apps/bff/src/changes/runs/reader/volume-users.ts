import { storableSettingsOf } from '@steward/pve-format'
import { type ConfigLine, indexVolumeUses } from '@steward/runbooks'
import { clusterWideKey } from '../../../pve/readers/reading-store.ts'
import { readCurrentConfigs } from './guest/used-addresses.ts'
import type { ReaderContext, ReaderView } from './reader-context.ts'

/** The current and pending lines of all guests that can name a volume or a path. */
export const readConfigLines = async (view: ReaderView, api: ReaderContext['api']): Promise<ConfigLine[]> =>
  [...(await readCurrentConfigs(view, api))].flatMap(([id, { value }]) =>
    [
      ...Object.entries(value.values),
      ...value.pending.map(({ key, pending }) => [key, pending ?? ''] as const),
    ].flatMap(([key, line]) => (key !== 'description' && /[:/]/.test(line) ? { vmid: Number(id), key, line } : [])),
  )

/** The guests that use a volume: by its ID, by its path, or through a second storage. */
export async function readVolumeUsers(view: ReaderView, api: ReaderContext['api'], volid: string): Promise<number[]> {
  const storages = (view.poller.gathered().inputs.storageConfig.read.get(clusterWideKey)?.value ?? []).map((row) => ({
    id: row.storage,
    settings: storableSettingsOf(row, /^(storage|digest)$/),
    key: null,
  }))
  const usesOf = indexVolumeUses(await readConfigLines(view, api), storages)
  return [...new Set(usesOf(volid).map(({ vmid }) => vmid))]
}
