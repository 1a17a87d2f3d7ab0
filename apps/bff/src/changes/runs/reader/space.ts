import { findOldKernels, hasThinPoolFailed, usageRatio } from '@steward/pve-format'
import type { SpaceReader } from '@steward/runbooks'
import { unixSeconds } from '../../../runtime/clock.ts'
import { readCurrentConfigs } from './guest/used-addresses.ts'
import type { ReaderContext } from './reader-context.ts'
import { toFile } from './storage.ts'
import { readConfigLines } from './volume-users.ts'
import { withBackupFlags } from './backups.ts'

const hour = 3600

export const spaceReader = ({ api, clock, clusterView, clusterState, fetchData }: ReaderContext): SpaceReader => ({
  async usage({ node, storage }) {
    if (storage === undefined) {
      // The node's services run as root, and can use the reserved blocks too.
      const { used, total } = (await fetchData('nodeStatus', { node })).rootfs ?? {}
      return used === undefined || !total ? null : { used, total, free: total - used }
    }
    const { storages } = clusterState()
    // PVE's status call waits for every storage of the node.
    if ([...storages.values()].some((row) => row.node === node && row.fault?.reason === 'hangs')) {
      const { used = null, max = null, free = null } = storages.get(`${node}/${storage}`) ?? {}
      return used === null || !max ? null : { used, total: max, free: free ?? max - used }
    }
    const { active, used, total, avail } = await fetchData('storageStatus', { node, storage })
    return active && used !== undefined && total ? { used, total, free: avail ?? total - used } : null
  },
  async polledShare({ node, storage }) {
    await clusterView().poller.listsNow?.()
    const { nodes, storages } = clusterState()
    const { rootUsed: used = null, rootMax: max = null } = nodes.get(node) ?? {}
    if (storage === undefined) return usageRatio({ used, max })
    const shares = [...storages.values()].flatMap((row) =>
      row.storage === storage && (row.shared || row.node === node) ? (usageRatio(row) ?? []) : [],
    )
    return shares.length === 0 ? null : Math.max(...shares)
  },
  async usedYesterday({ node, storage }) {
    const span = { node, timeframe: 'day', cf: 'AVERAGE' } as const
    const { data } = await (storage === undefined
      ? api().call('nodeRrd', span)
      : api().call('storageRrd', { ...span, storage }))
    const then = unixSeconds(clock) - 24 * hour
    const [used] = data.flatMap((row) =>
      Math.abs(row.time - then) <= hour ? (row[storage === undefined ? 'rootused' : 'used'] ?? []) : [],
    )
    return used === undefined ? null : Math.round(used)
  },
  async polledSizes(node) {
    const { nodes, storages } = clusterState()
    const { rootUsed = null, rootMax = null } = nodes.get(node) ?? {}
    const ofStorages = [...storages.values()].flatMap(({ node: at, storage, used, max }) =>
      at === node && used !== null && max ? [{ storage, used, total: max }] : [],
    )
    return rootUsed !== null && rootMax ? [{ used: rootUsed, total: rootMax }, ...ofStorages] : ofStorages
  },
  volumes: async (place) =>
    (await withBackupFlags(await fetchData('storageContent', place), { api, clusterView }))
      .filter(({ vmid }) => {
        const owner = clusterState().guests.get(String(vmid))
        return !owner || clusterView().view.access.row.guests(owner)
      })
      .map((file) => ({
        ...toFile(file),
        content: file.content,
        // PVE reports 0 for subvolumes, which it does not measure.
        used: file.format === 'subvol' ? null : (file.used ?? null),
        notes: file.notes ?? '',
      })),
  async guests() {
    const view = clusterView()
    const configs = await readCurrentConfigs(view, api)
    return [...clusterState().guests.values()]
      .filter((row) => view.view.access.row.guests(row))
      .map(({ id, vmid, kind, node, name, state, template, unknown }) => ({
        vmid,
        kind,
        node,
        name: name ?? id,
        state: unknown === null ? (template ? 'template' : state) : 'unknown',
        values: configs.get(id)?.value.values ?? null,
      }))
  },
  configLines: () => readConfigLines(clusterView(), api),
  async thinPools(node) {
    const pools = await fetchData('nodeLvmThin', { node })
    const groups = (await fetchData('nodeLvm', { node })).children
    return pools.map((pool) => ({
      name: `${pool.vg}/${pool.lv}`,
      isActive: pool.lv_state !== '-' && !hasThinPoolFailed(pool),
      data: { size: pool.lv_size ?? 0, used: pool.used ?? 0 },
      metadata: { size: pool.metadata_size ?? 0, used: pool.metadata_used ?? 0 },
      groupFree: groups.find(({ name }) => name === pool.vg)?.free ?? null,
    }))
  },
  oldKernels: async (node) => findOldKernels(await fetchData('nodeAptVersions', { node })),
})
