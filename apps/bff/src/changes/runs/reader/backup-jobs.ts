import { PveError } from '@steward/pve-client'
import type { BackupReader } from '@steward/runbooks'
import { backupFlags } from './backups.ts'
import { nullIfUnreadable, type ReaderContext } from './reader-context.ts'

export const backupReader = ({ api, translateErrors, clusterView }: ReaderContext): BackupReader => ({
  guests: () =>
    translateErrors(async () =>
      (await api().call('clusterResources', { type: 'vm' })).data
        .flatMap(({ vmid, name, node, pool = null, status }) =>
          vmid === undefined || node === undefined
            ? []
            : [{ vmid, name: name ?? String(vmid), node, pool, isRunning: status === 'running' }],
        )
        .toSorted((a, b) => a.vmid - b.vmid),
    ),
  defaults: (place) =>
    translateErrors(async () => {
      const { data } = await api().call('backupDefaults', place)
      // With a storage, `dumpdir` is only its directory.
      const keys = [data.storage === undefined ? 'dumpdir' : 'storage', 'mode', 'remove', 'script', 'prune-backups']
      return Object.fromEntries(keys.flatMap((key) => (data[key] === undefined ? [] : [[key, textOf(data[key])]])))
    }).catch(nullIfUnreadable),
  timeZone: (node) => clusterView().poller.gathered().inputs.nodeTime.read.get(node)?.value.timezone ?? null,
  nextRuns: (schedule, iterations) =>
    translateErrors(async () => {
      try {
        return (await api().call('scheduleAnalyze', { schedule, iterations })).data.map(({ timestamp }) => timestamp)
      } catch (error) {
        if (error instanceof PveError && error.status === 400) return null
        throw error
      }
    }),
  files: (place) =>
    translateErrors(async () =>
      (await api().call('storageContent', { ...place, content: 'backup' })).data
        .flatMap((file) => {
          const { volid, vmid, ctime: takenAt, size: bytes = null } = file
          if (vmid === undefined || takenAt === undefined) return []
          return [{ volid, vmid, takenAt, bytes, protected: file.protected === 1, ...backupFlags(file, clusterView()) }]
        })
        .toSorted((a, b) => b.takenAt - a.takenAt || (a.volid < b.volid ? -1 : 1)),
    ),
  notes: ({ volid: volume, ...place }) =>
    translateErrors(async () => (await api().call('storageVolume', { ...place, volume })).data.notes ?? ''),
  toPrune: (place, rules) =>
    translateErrors(async () =>
      (await api().call('prunePreview', { ...place, 'prune-backups': rules })).data.flatMap(({ volid, mark }) =>
        mark === 'remove' ? [volid] : [],
      ),
    ),
})

function textOf(value: unknown): string {
  if (Array.isArray(value)) return value.join('\n')
  if (typeof value !== 'object' || value === null) return String(value)
  return Object.entries(value)
    .map(([key, inner]) => `${key}=${textOf(inner)}`)
    .toSorted()
    .join()
}
