import type { GuestRow } from '@steward/contracts'
import { parseDisks } from '@steward/pve-format'
import { block, listChecks, ok, say, warn } from '@steward/runbooks'
import type { Cluster } from '../../clusters/cluster.ts'
import type { RecurringSchedule } from '../../data/store/tables/schedules.ts'
import { hourSec } from '../../runtime/clock.ts'
import type { Actor } from '../../users/access/actor.ts'
import type { Planner } from '../runs/plan/plans.ts'
import type { ActionKind } from './action-kind.ts'
import { fireForGuests, type GuestAction } from './fire-guests.ts'
import { joinNames } from './guests.ts'
import { auditor, grant, onGuests, pathsOf } from './permissions.ts'
import { nextStartChecks } from './power-checks.ts'
import { selectionChecks } from './selection-checks.ts'
import { snapshotStorageChecks } from './storage-checks.ts'

export type GuestActionDeps = {
  makePlan: Planner
  schedules: () => readonly RecurringSchedule[]
  awaitsRollback: (cluster: Cluster, vmid: number) => boolean
}

type Kind = ActionKind<GuestAction, GuestActionDeps>

const fire: Kind['fire'] = (firing, action, { schedules, awaitsRollback }) =>
  fireForGuests(
    firing,
    action,
    schedules().filter(({ cluster }) => cluster === firing.schedule.cluster),
    ({ vmid }) => awaitsRollback(firing.actor.cluster, vmid),
  )

const withStorages =
  (role: string): Kind['grants'] =>
  ({ guests }, { mayGrantOnStorages }) => [
    ...pathsOf(guests).map((path) => grant(path, role)),
    ...(mayGrantOnStorages ? [auditor('/storage')] : []),
  ]

export const scheduledPower: Kind = {
  catchUpSec: 12 * hourSec,
  permissions: ({ guests }) => onGuests(guests, 'VM.PowerMgmt'),
  grants: ({ guests }) => pathsOf(guests).map((path) => grant(path, 'StewardPower')),
  checks: (actor, action, { makePlan }) =>
    selectionChecks(actor, action, async (guests) =>
      action.kind === 'shutdown' ? [] : nextStartChecks(actor, guests, makePlan),
    ),
  fire,
}

export const scheduledReboot: Kind = { ...scheduledPower, catchUpSec: hourSec, grants: withStorages('StewardPower') }

export const scheduledSnapshot: Kind = {
  catchUpSec: Infinity,
  permissions: ({ guests }) => onGuests(guests, 'VM.Snapshot'),
  grants: withStorages('StewardSnapshot'),
  checks: (actor, action, { makePlan }) =>
    selectionChecks(actor, action, async (guests) => [
      ...(await snapshotChecks(actor, guests)),
      ...(await snapshotStorageChecks(actor, guests, makePlan)),
    ]),
  fire,
}

/** Asking PVE takes a request for each guest. */
const maxQueried = 30

async function snapshotChecks({ cluster, auth, clusterView: { poller } }: Actor, guests: readonly GuestRow[]) {
  const unable: GuestRow[] = []
  for (const guest of guests.filter(({ state }) => state !== 'unknown').slice(0, maxQueried)) {
    const { kind, node, vmid } = guest
    const call = kind === 'qemu' ? 'qemuFeature' : 'lxcFeature'
    const reply = await cluster
      .api(auth)
      .call(call, { node, vmid, feature: 'snapshot' })
      .catch(() => null)
    if (reply?.data.hasFeature === 0) unable.push(guest)
  }
  const zfs = [...poller.clusterState().storages.values()].flatMap(({ kind, storage }) =>
    kind === 'zfspool' ? storage : [],
  )
  const isOnZfs = ({ id }: GuestRow) =>
    parseDisks(poller.gathered().inputs.guestConfigs.read.get(id)?.value.values ?? {}).some(({ storage }) =>
      zfs.includes(storage ?? ''),
    )
  const says = say('schedule.no-snapshots', { names: joinNames(unable) })
  return listChecks(
    unable.length > 0 && (unable.length === guests.length ? block : warn)('snapshots', says),
    ok('retention', say('schedule.retention')),
    guests.some(isOnZfs) && warn('zfs', say('schedule.zfs')),
  )
}
