import { PveError } from '@steward/pve-client'
import { ReadFailed, type BackupReader } from '@steward/runbooks'
import { withBackupFlags } from './backups.ts'
import { nullIfCallFails, type ReaderContext } from './reader-context.ts'

export const backupReader = ({ api, clusterView, clusterState, fetchData, may }: ReaderContext): BackupReader => ({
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
  async toPrune(place, rules) {
    const preview = (part: { vmid?: number }) =>
      fetchData('prunePreview', { ...place, ...part, 'prune-backups': rules })
    // Since PVE 9.3, a user without Datastore.Allocate can only ask about one guest at a time.
    async function previewEachGuest() {
      const files = await fetchData('storageContent', { ...place, content: 'backup' })
      const rows = []
      for (const vmid of new Set(files.flatMap((file) => file.vmid ?? []))) rows.push(...(await preview({ vmid })))
      return rows
    }
    const whole = may(`/storage/${place.storage}`, 'Datastore.Allocate') ? preview({}) : previewEachGuest()
    const rows = await whole.catch(nullIfPruningRefused)
    return rows && rows.flatMap(({ volid, mark }) => (mark === 'remove' ? [volid] : []))
  },
  async refusesPruning(place) {
    if (clusterState().storages.get(`${place.node}/${place.storage}`)?.kind !== 'pbs') return false
    const rows = await fetchData('prunePreview', { ...place, 'prune-backups': 'keep-all=1' }).catch(
      nullIfPruningRefused,
    )
    return rows === null
  },
  async whyUnopenable({ node, volid: volume }) {
    try {
      await fetchData('backupConfig', { node, volume })
      return null
    } catch (error) {
      if (error instanceof ReadFailed) return error.message
      throw error
    }
  },
})

/** PVE does not show what the account on a Backup Server may do, but a preview needs the same right as a deletion. */
function nullIfPruningRefused(error: unknown): null {
  if (error instanceof ReadFailed && error.message.includes('error pruning backups')) return null
  throw error
}

function textOf(value: unknown): string {
  if (Array.isArray(value)) return value.join('\n')
  if (typeof value !== 'object' || value === null) return String(value)
  return Object.entries(value)
    .map(([key, inner]) => `${key}=${textOf(inner)}`)
    .toSorted()
    .join()
}
