import {
  diskLayoutOf,
  physicalDisksOf,
  poolOf,
  type DiskLayout,
  type DiskReport,
  type DiskSources,
  type PhysicalDisk,
  type Pool,
} from '@steward/verdicts/disks'
import type { PveReader } from '../../pve-reader.ts'
import { readDatasets } from '../zfs/datasets.ts'

type Reader = Pick<PveReader, 'get'>

/** Without `skipsmart`, PVE wakes every disk. */
export const listDisks = (pve: Reader, node: string) =>
  pve.get('/nodes/{node}/disks/list', { node, 'include-partitions': true, skipsmart: true })

export const readDisks = async (pve: Reader, node: string): Promise<PhysicalDisk[]> =>
  physicalDisksOf(await listDisks(pve, node))

export const readDisk = async (pve: Reader, node: string, serial: string): Promise<PhysicalDisk | undefined> =>
  (await readDisks(pve, node)).find((disk) => disk.serial === serial)

const listPools = (pve: Reader, node: string) =>
  pve.get('/nodes/{node}/disks/zfs', { node }).catch((error: unknown) => {
    if (error instanceof Error && error.message.includes('not installed')) return []
    throw error
  })

/** A pool whose members are not traced to their disks, which saves the slowest call. */
export async function readPool(pve: Reader, node: string, name: string): Promise<Pool | null> {
  const pool = (await listPools(pve, node)).find((candidate) => candidate.name === name)
  return pool
    ? poolOf({ ...pool, ...(await pve.get('/nodes/{node}/disks/zfs/{name}', { node, name })) }, () => null)
    : null
}

/** The calls follow each other, because a node has only three workers. `orNull` decides which errors leave a gap. */
export async function readDiskSources(
  pve: Reader,
  node: string,
  report: DiskReport | null,
  orNull?: (error: unknown) => null,
): Promise<DiskSources> {
  const disks = await listDisks(pve, node)
  const pools: DiskSources['pools'][number][] = []
  for (const pool of (await listPools(pve, node).catch(orNull)) ?? [])
    pools.push({
      ...pool,
      // PVE refuses a name that is not a valid storage ID.
      ...(/^[a-z][\w.-]*[a-z\d]$/i.test(pool.name) &&
        (await pve.get('/nodes/{node}/disks/zfs/{name}', { node, name: pool.name }).catch(orNull))),
    })
  return {
    node,
    disks,
    pools,
    report,
    groups: (await pve.get('/nodes/{node}/disks/lvm', { node }).catch(orNull))?.children ?? [],
    mountUnits: (await pve.get('/nodes/{node}/disks/directory', { node }).catch(orNull)) ?? [],
    storages: await pve.get('/storage'),
  }
}

/** The report is up to a day old, so SSH access lists the datasets again. */
export async function withCurrentDatasets(pve: PveReader, sources: DiskSources): Promise<DiskSources> {
  const { node, report, pools } = sources
  const datasets: DiskReport['datasets'] = []
  for (const { name: of, health } of pools) {
    // A command for a suspended pool would hang.
    const now = /^(?:ONLINE|DEGRADED)$/.test(health)
      ? await readDatasets(pve, { node, of, withSnapshots: false })
      : null
    const isComplete = now?.some(({ name, ownBytes }) => name === of && ownBytes !== null)
    datasets.push(
      ...(now && isComplete ? now : (report?.datasets ?? []).filter(({ name }) => name.split('/')[0] === of)),
    )
  }
  return { ...sources, datasets }
}

export const readLayout = async (pve: PveReader, node: string): Promise<DiskLayout> =>
  diskLayoutOf(await readDiskSources(pve, node, await pve.disks.report(node)))
