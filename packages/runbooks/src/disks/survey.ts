import type { DiskPool, DiskRow, NodeDisks } from '@steward/contracts'
import { isDataDisk, parseDisks, parseZfsScan } from '@steward/pve-format'
import {
  bootAbilityOf,
  carrierOfSource,
  countBeforeGrowth,
  dataSourcesOf,
  diskLayoutOf,
  disksOf,
  survivalOf,
  membersOfPool,
  rootPoolOf,
  sectorTrendDays,
  wearOf,
  type Carrier,
  type DiskLayout,
  type PhysicalDisk,
  type Pool,
} from '@steward/verdicts/disks'
import type { KnownDiskHealth, PveReader } from '../pve-reader.ts'
import { ReadRefused } from '../reader/errors.ts'
import { say } from '../say.ts'
import { addableOf } from './addable.ts'
import { missingPoolsOf, storagesOnPool } from './missing-pools.ts'
import { describePartitions, shortName } from './describe.ts'
import { obstacleOf, readDiskUses, type DiskUses } from './obstacles.ts'
import { readDiskSources, withCurrentDatasets } from '../shared/node/disk-layout.ts'
import { serialOfMember } from './replace-readings.ts'
import { lossOf, ownMounts } from './survey-loss.ts'

type Survey = DiskUses & { health: KnownDiskHealth; now: number; hasGaps: boolean }

function healthOf(
  { health: { disks, histories }, now }: Survey,
  { id, serial, devpath, sizeBytes }: PhysicalDisk,
): DiskRow['health'] {
  const known = disks.find((disk) =>
    serial === null ? disk.devpath === devpath && disk.size === sizeBytes : disk.serial === serial,
  )
  const verdict = known?.health ?? ''
  return {
    state: /^(?:PASSED|OK)$/.test(verdict) ? 'good' : /fail/i.test(verdict) ? 'failed' : 'unknown',
    wearPercent: wearOf(known ?? {}),
    celsius: known?.celsius ?? null,
    powerOnHours: known?.powerOnHours ?? null,
    badSectors: known?.badSectors ?? null,
    grownFrom: countBeforeGrowth(histories.get(id), now - sectorTrendDays * 86_400),
    firstSeenAt: histories.get(id)?.firstSeenAt ?? null,
    replaced: histories.get(id)?.replaced ?? null,
  }
}

function isFailing(survey: Survey, disk: PhysicalDisk): boolean {
  const { state, grownFrom } = healthOf(survey, disk)
  const members = survey.layout.pools.flatMap(membersOfPool)
  return (
    state === 'failed' ||
    grownFrom !== null ||
    members.some(({ device, hasErrors }) => hasErrors && device?.disk === disk.id)
  )
}

function diskRowOf(survey: Survey, disk: PhysicalDisk): DiskRow {
  const { layout, guests, hasGaps } = survey
  const { id, serial, model, type, sizeBytes } = disk
  const isOnIt = (carrier: Carrier) => disksOf(carrier).includes(id)
  const protecting = layout.pools
    .map(({ carrier }) => carrier)
    .filter((carrier) => isOnIt(carrier) && survivalOf(carrier, [id]) === 'safe')
  const sets = protecting.flatMap((carrier) => carrier.sets.map(({ slots }) => slots.flat()))
  const partners = layout.disks.filter(
    (other) => other !== disk && sets.some((set) => set.includes(id) && set.includes(other.id)),
  )
  const weak = partners.filter((other) => isFailing(survey, other))
  const failing = protecting.some((carrier) => survivalOf(carrier, [id, ...weak.map((other) => other.id)]) === 'lost')
    ? weak
    : []
  const use =
    obstacleOf(survey, disk) ??
    (hasGaps && disk.used !== null ? say('disks.use-unread', { disk: shortName(disk) }) : null)
  return {
    id,
    serial,
    name: shortName(disk),
    model,
    type,
    sizeBytes,
    health: healthOf(survey, disk),
    holdsRoot: isOnIt(layout.root),
    boot: rootPoolOf(layout) && isOnIt(layout.root) ? bootAbilityOf(layout, disk) : null,
    storages: layout.storages.flatMap((storage) => (isOnIt(storage.carrier) ? storage.id : [])).toSorted(),
    paths: ownMounts(layout).flatMap(({ path, carrier }) => (isOnIt(carrier) ? path : [])),
    guests: guests.flatMap(({ name, config, isHidden }) => {
      const sources = Object.values(dataSourcesOf(config ?? {})).flat()
      return !isHidden && sources.some((source) => isOnIt(carrierOfSource(layout, source))) ? name : []
    }),
    partitions: describePartitions(disk),
    obstacle: use ?? (serial === null ? say('disks.no-serial', { disk: shortName(disk) }) : null),
    isUnused: use === null,
    partners: partners.map(shortName),
    failingPartners: failing.map(shortName),
    loss: lossOf(
      survey,
      disk,
      failing.map((other) => other.id),
    ),
  }
}

function poolRowOf(pool: Pool, layout: DiskLayout, health: KnownDiskHealth, utcOffsetSec: number): DiskPool {
  const scan = pool.vdevs.length === 0 ? null : parseZfsScan(pool.scan ?? pool.scrub, utcOffsetSec)
  return {
    name: pool.name,
    health: pool.health,
    sizeBytes: pool.size ?? null,
    usedBytes: pool.alloc ?? null,
    vdevs: pool.vdevs.flatMap(({ kind, role, slots }) => (role === 'data' ? { kind, disks: slots.length } : [])),
    scan:
      scan === 'never'
        ? { kind: 'scrub', state: 'never', at: null, errors: null, repairedBytes: null, percent: null }
        : scan,
    storages: storagesOnPool(layout, pool.name),
    members: pool.vdevs.flatMap(({ role, slots }) =>
      slots.flat().map((member) => {
        const { device, ...own } = member
        return { ...own, role, disk: device?.disk ?? null, serial: serialOfMember(member, layout, health) }
      }),
    ),
  }
}

/** Everything on a node's Disks tab. It judges a disk's use exactly as the plans do, and wakes no disk for its health. */
export async function surveyDisks(pve: PveReader, node: string): Promise<NodeDisks> {
  let hasGaps = !pve.may('/storage', 'Datastore.Audit')
  function noteGap(error: unknown): null {
    if (!(error instanceof ReadRefused)) throw error
    hasGaps = true
    return null
  }
  const sources = await withCurrentDatasets(
    pve,
    await readDiskSources(pve, node, await pve.disks.report(node), noteGap),
  )
  const thinPools =
    sources.groups.length > 0 ? await pve.get('/nodes/{node}/disks/lvmthin', { node }).catch(noteGap) : []
  const clock = sources.pools.length > 0 ? await pve.get('/nodes/{node}/time', { node }) : { time: 0, localtime: 0 }
  const uses = await readDiskUses(pve, node, diskLayoutOf(sources))
  const { layout, guests } = uses
  const health = await pve.disks.health(node)
  return {
    disks: layout.disks.map((disk) => diskRowOf({ ...uses, health, now: pve.now(), hasGaps }, disk)),
    pools: layout.pools.map((pool) => poolRowOf(pool, layout, health, clock.localtime - clock.time)),
    missingPools: hasGaps ? [] : missingPoolsOf(uses),
    healthReadAt: health.readAt,
    addable: hasGaps ? [] : addableOf(sources, uses, thinPools ?? []),
    guestDisks: guests.flatMap(({ vmid, config, isHidden }) =>
      parseDisks(isHidden ? {} : (config ?? {}))
        .filter(isDataDisk)
        .flatMap(({ key, storage, size }) => (storage === null ? [] : { vmid, key, storage, sizeBytes: size })),
    ),
  }
}
