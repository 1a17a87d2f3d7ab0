import { PveError } from '@steward/pve-client'
import type { BackupReader } from '@steward/runbooks'
import { withBackupFlags } from './backups.ts'
import { nullIfCallFails, type ReaderContext } from './reader-context.ts'

export const backupReader = ({ api, clusterView, fetchData }: ReaderContext): BackupReader => ({
  guests: async () =>
    (await fetchData('clusterResources', { type: 'vm' }))
      .flatMap(({ vmid, name, node, pool = null, status }) =>
        vmid === undefined || node === undefined
          ? []
          : [{ vmid, name: name ?? String(vmid), node, pool, isRunning: status === 'running' }],
      )
      .toSorted((a, b) => a.vmid - b.vmid),
  async defaults(place) {
    const data = await fetchData('backupDefaults', place).catch(nullIfCallFails)
    if (!data) return null
    // With a storage, `dumpdir` is only its directory.
    const keys = [data.storage === undefined ? 'dumpdir' : 'storage', 'mode', 'remove', 'script', 'prune-backups']
    return Object.fromEntries(keys.flatMap((key) => (data[key] === undefined ? [] : [[key, textOf(data[key])]])))
  },
  timeZone: (node) => clusterView().poller.gathered().inputs.nodeTime.read.get(node)?.value.timezone ?? null,
  async nextRuns(schedule, iterations) {
    try {
      return (await api().call('scheduleAnalyze', { schedule, iterations })).data.map(({ timestamp }) => timestamp)
    } catch (error) {
      if (error instanceof PveError && error.status === 400) return null
      throw error
    }
  },
  files: async (place) =>
    (await withBackupFlags(await fetchData('storageContent', { ...place, content: 'backup' }), { api, clusterView }))
      .flatMap((file) => {
        const { volid, vmid, ctime: takenAt, size: bytes = null } = file
        if (vmid === undefined || takenAt === undefined) return []
        return [{ volid, vmid, takenAt, bytes, protected: file.protected === 1, ...file.flags }]
      })
      .toSorted((a, b) => b.takenAt - a.takenAt || (a.volid < b.volid ? -1 : 1)),
  async newestOn(node, storages) {
    const { poller, view } = clusterView()
    const { backups } = poller.gathered()
    const there = [...backups.listings().values()]
      .flat()
      .filter((file) => file.node === node && storages.includes(file.storage))
    return [...Map.groupBy(there, ({ vmid }) => vmid)].flatMap(([vmid, files]) => {
      const guest = poller.clusterState().guests.get(String(vmid))
      const newest = backups
        .decidingArchives(vmid)
        .toSorted((a, b) => b.takenAt - a.takenAt)
        .find(({ isGood }) => isGood)
      return guest && view.access.row.guests(guest) && files.some(({ volid }) => volid === newest?.volid) ? [vmid] : []
    })
  },
  async lastArchiveBytes(vmid) {
    const { poller, view } = clusterView()
    const { backups } = poller.gathered()
    // A Backup Server reports the size of the disks, which says little about an archive.
    const storages = new Set(
      [...poller.clusterState().storages.values()].flatMap((row) =>
        row.kind !== 'pbs' && view.access.row.storages(row) ? row.storage : [],
      ),
    )
    const good = new Set(backups.decidingArchives(vmid).flatMap(({ volid, isGood }) => (isGood ? volid : [])))
    const own = [...backups.listings().values()].flatMap((files) =>
      files.filter((file) => file.vmid === vmid && good.has(file.volid) && storages.has(file.storage)),
    )
    return own.toSorted((a, b) => b.takenAt - a.takenAt)[0]?.bytes ?? null
  },
  notes: async ({ volid: volume, ...place }) => (await fetchData('storageVolume', { ...place, volume })).notes ?? '',
  toPrune: async (place, rules) =>
    (await fetchData('prunePreview', { ...place, 'prune-backups': rules })).flatMap(({ volid, mark }) =>
      mark === 'remove' ? [volid] : [],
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
