import { parseProperty, parseAppliance, parseRetentionRules, stripStoragePrefix } from '@steward/pve-format'
import type { StorageReader } from '@steward/runbooks'
import type { backupReads } from './backups.ts'
import { readStorageSettings } from './cluster-reads.ts'
import type { StartReads } from './guest/start-reads.ts'
import { readCurrentConfigs } from './guest/used-addresses.ts'
import { nullIfUnreadable, type ReaderContext, type ReaderView } from './reader-context.ts'
import { readStoragesNow } from './storages-now.ts'

type Sources = { backups: ReturnType<typeof backupReads>; starts: StartReads }

export const storageReader = (
  { api, asked, clusterView, picture: clusterState }: ReaderContext,
  { backups, starts }: Sources,
): StorageReader => ({
  settings: () => asked(() => readStorageSettings(api())),
  on: (node) => readStoragesNow(clusterView(), node, api()),
  kind: (node, storage) =>
    [...clusterState().storages.values()].find((row) => row.node === node && row.storage === storage)?.kind ?? null,
  content: (storage) =>
    asked(async () => {
      const found = (await api().call('storageConfig', {})).data.find((one) => one.storage === storage)
      return found ? (found.content ?? '').split(',').filter(Boolean) : null
    }),
  files: (place) =>
    asked(async () =>
      (await api().call('storageContent', place)).data.map((file) => ({
        volid: file.volid,
        bytes: file.size ?? null,
        takenAt: file.ctime ?? null,
        vmid: file.vmid ?? null,
        protected: file.protected === 1,
        ...(file.verification?.state === 'failed' && { damaged: true as const }),
      })),
    ),
  keepRules: ({ node, storage }) =>
    asked(async () =>
      parseRetentionRules((await api().call('backupDefaults', { node, storage })).data['prune-backups']),
    ),
  backupConfig: backups.config,
  findVolume: starts.findVolume,
  volume: ({ node, storage, volid }) =>
    asked(async () => {
      const { data } = await api().call('storageVolume', { node, storage, volume: volid })
      return { bytes: data.size, format: data.format, path: data.path, ...(data.used ? { used: data.used } : {}) }
    }).catch(nullIfUnreadable),
  usersOf: (volid) => guestsWith(clusterView(), volid),
  appliance: ({ node, storage, volid }) =>
    asked(async () =>
      parseAppliance(
        volid,
        (await api().call('storageImportMetadata', { node, storage, volume: stripStoragePrefix(volid) })).data,
      ),
    ),
})

async function guestsWith(view: ReaderView, volid: string): Promise<number[]> {
  return [...(await readCurrentConfigs(view))].flatMap(([id, { value }]) => {
    const lines = [...Object.values(value.values), ...value.pending.map(({ pending }) => pending ?? '')]
    return lines.some((line) => parseProperty(line).first === volid) ? [Number(id)] : []
  })
}
