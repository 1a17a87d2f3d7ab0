import type { GuestRow } from '@steward/contracts'
import { storageId } from '@steward/diagnostics'
import type { DiskGuest, DiskReader } from '@steward/runbooks'
import { backupVerdict } from '@steward/verdicts'
import { isStorageOn, storagesServedBy } from '@steward/verdicts/disks'
import { clusterWideKey } from '../../../pve/readers/reading-store.ts'
import { readDiskReport } from '../../../rebuild/installations/disk-reports.ts'
import { withoutLostDisks } from '../../../rebuild/installations/lost-disks.ts'
import { readCurrentConfigs } from './guest/used-addresses.ts'
import type { ReaderContext, ReaderView } from './reader-context.ts'

/** Where else the data of each guest of a node lies. */
export function copiesOn(
  node: string,
  { poller }: Pick<ReaderView, 'poller'>,
): (guest: GuestRow) => Pick<DiskGuest, 'backups' | 'mayHaveOtherBackups' | 'replica' | 'serves'> {
  const { inputs, backups: catalog } = poller.gathered()
  const configured = inputs.storageConfig.read.get(clusterWideKey)?.value
  const storages = configured?.filter((storage) => isStorageOn(storage, node))
  // A disabled storage, such as a Backup Server that sleeps, has no row.
  const listings = storages
    ?.filter(({ content }) => content?.includes('backup'))
    .map(({ storage }) => {
      const row = poller.clusterState().storages.get(`${node}/${storage}`)
      return catalog.listings().get(row ? storageId(row) : storage)
    })
  const own = new Set(listings?.flatMap((listing) => listing ?? []))
  // The list of a removed storage is kept for a while, and would pass for that of another node.
  const isConfigured = (volid: string) => configured?.some(({ storage }) => volid.startsWith(`${storage}:`)) ?? true
  const listed = [...catalog.listings().values()].flat().filter(({ volid }) => isConfigured(volid))
  const byVmid = Map.groupBy(listed, ({ vmid }) => vmid)
  const jobs = inputs.nodeReplication.read.get(node)?.value ?? []
  return ({ vmid, name, addresses }) => ({
    backups: (byVmid.get(vmid) ?? [])
      .filter((backup) => backupVerdict({ verified: backup.verified, ...catalog.marksOf(backup) }).isGood)
      .map((backup) => ({ volid: backup.volid, takenAt: backup.takenAt, isOnOtherNode: !own.has(backup) })),
    mayHaveOtherBackups: listings?.includes(undefined) ?? true,
    replica: jobs
      .flatMap(({ guest, target, last_sync: takenAt }) =>
        guest === vmid && target && takenAt ? { node: target, takenAt } : [],
      )
      .toSorted((a, b) => b.takenAt - a.takenAt)[0],
    serves: storagesServedBy({ name, addresses }, storages ?? []),
  })
}

export const diskReader = ({ api, cluster, clusterView, clusterState, fetchData }: ReaderContext): DiskReader => ({
  report: (node) => readDiskReport(cluster.installations, node),
  async health(node) {
    const { poller, diagnosis } = clusterView()
    const reading = poller.gathered().inputs.nodeDisks.read.get(node)
    const histories = [...(diagnosis.diskHistories?.() ?? [])].flatMap(([key, history]) =>
      key.startsWith(`${node}/`) ? [[key.slice(node.length + 1), history] as const] : [],
    )
    return { disks: reading?.value ?? [], readAt: reading?.readAt ?? null, histories: new Map(histories) }
  },
  async guests(node) {
    const view = clusterView()
    const configs = await readCurrentConfigs(view, api)
    function configOf(vmid: number) {
      const values = configs.get(String(vmid))?.value.values
      return values ? withoutLostDisks(values, cluster.installations?.of(node)?.lostDisks) : null
    }
    const copiesOf = copiesOn(node, view)
    const polled = [...clusterState().guests.values()].filter((row) => row.node === node)
    // A guest that has only just been created may already have a disk.
    const added = (await fetchData('clusterResources', { type: 'vm' })).flatMap(
      ({ vmid, name, node: at }): DiskGuest[] =>
        at !== node || vmid === undefined || polled.some((row) => row.vmid === vmid)
          ? []
          : [
              {
                vmid,
                name: name ?? String(vmid),
                config: configOf(vmid),
                backups: null,
                isHidden: false,
                isRunning: false,
              },
            ],
    )
    const known = polled.map((row) => ({
      vmid: row.vmid,
      name: row.name ?? row.id,
      config: configOf(row.vmid),
      ...copiesOf(row),
      isHidden: !view.view.access.row.guests(row),
      isRunning: row.state === 'running',
    }))
    return [...known, ...added].toSorted((a, b) => a.vmid - b.vmid)
  },
})
