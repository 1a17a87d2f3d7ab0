import type {
  GuestUpdateDetails,
  GuestUpdateSettings,
  GuestUpdatesReply,
  GuestUpdatesSummary,
} from '@steward/contracts'
import type { InternalRuleInput } from '@steward/diagnostics'
import { compareUpdateOrder, updatesAtOnce } from '@steward/runbooks'
import type { SettingsAuditor } from '../../data/store/tables/settings-auditor.ts'
import type { Cluster } from '../../clusters/cluster.ts'
import { unixSeconds, type Clock } from '../../runtime/clock.ts'
import { refreshUserAccess } from '../../users/access/permission-refresher.ts'
import { canSeeGuest, type Actor, type Viewer } from '../../users/access/actor.ts'
import { selectedGuests } from '../../changes/schedules/guests.ts'
import { createStableInputs } from '../../changes/runs/stable-inputs.ts'
import { assertHas, assertMayConfigure, findGuest } from './assertions.ts'
import { isBrokenByUpdate, isBrokenDuringUpdate, noUpdateProblems, updateProblemsOf } from './problems.ts'
import type { UpdateRecords } from './records.ts'
import { toUpdateDetails, toUpdateRow } from './rows.ts'

/** Updates inside guests, as users and rules see them. */
export type GuestUpdateService = {
  list(viewer: Viewer): GuestUpdatesReply
  summary(viewer: Viewer): Omit<GuestUpdatesSummary, 'applications'>
  read(viewer: Viewer, vmid: number): GuestUpdateDetails
  saveSettings(actor: Actor, guests: readonly { vmid: number; settings: GuestUpdateSettings | null }[]): Promise<void>
  isBroken(cluster: string, vmid: number): boolean
  /** Updates the rule input. */
  check(): void
  ruleInput(cluster: string): InternalRuleInput['guestUpdates']
}

type Deps = { clock: Clock; records: UpdateRecords; auditSettings: SettingsAuditor; clusters: () => readonly Cluster[] }

/** Another user's schedule acts on these settings, so nobody may allow with them what they could not do by hand. */
function assertMayAllow(
  actor: Actor,
  vmid: number,
  { now, before }: Record<'now' | 'before', GuestUpdateSettings | null>,
) {
  const path = `/vms/${vmid}`
  const storage = now?.backupStorage === before?.backupStorage ? null : now?.backupStorage
  assertHas(actor, [
    ...(now && !before ? [{ path, privilege: 'VM.PowerMgmt' }] : []),
    ...(now?.reboot && !before?.reboot ? [{ path, privilege: 'VM.PowerMgmt' }] : []),
    ...(now?.rollBack && !before?.rollBack ? [{ path, privilege: 'VM.Snapshot' }] : []),
    ...(storage ? [{ path: `/storage/${storage}`, privilege: 'Datastore.AllocateSpace' }] : []),
  ])
}

export function createGuestUpdateService({ clock, records, auditSettings, clusters }: Deps): GuestUpdateService {
  const inputs = createStableInputs(clock, noUpdateProblems)

  const service: GuestUpdateService = {
    isBroken(id, vmid) {
      const cluster = clusters().find(({ record }) => record.id === id)
      if (!cluster) return false
      return isBrokenByUpdate(cluster, vmid, records) || isBrokenDuringUpdate(cluster, vmid, records)
    },
    list(viewer) {
      const queued = selectedGuests(viewer, { all: true }, Infinity).map((guest) => {
        const row = toUpdateRow(guest, viewer, records)
        return {
          row,
          vmid: guest.vmid,
          isCritical: row.settings?.isCritical ?? false,
          isOwn: guest.runsSteward === true,
        }
      })
      return { guests: queued.toSorted(compareUpdateOrder).map(({ row }) => row), atOnce: updatesAtOnce }
    },
    summary(viewer) {
      const rows = [...viewer.clusterView.poller.clusterState().guests.values()]
        .filter((guest) => guest.state !== 'stopped' && records.guest(viewer.cluster, guest.vmid))
        .filter(({ id }) => canSeeGuest(viewer, id))
        .map((guest) => toUpdateRow(guest, viewer, records))
        .filter(({ isSupported }) => isSupported)
      const counts = rows.flatMap(({ count }) => count ?? [])
      return {
        packages: counts.reduce((sum, { packages }) => sum + packages, 0),
        security: [...new Set(counts.flatMap(({ security }) => security ?? []))],
        unmarked: counts.filter(({ packages, security }) => packages > 0 && security === null).length,
        unchecked: rows.filter(({ count, obstacle }) => !count || obstacle).length,
      }
    },
    read: (viewer, vmid) => toUpdateDetails(findGuest(viewer, vmid), viewer, records),
    async saveSettings(actor, guests) {
      const { cluster, user, auth } = actor
      await refreshUserAccess(cluster, user, cluster.api(auth), clock)
      for (const { vmid } of guests) assertMayConfigure(actor, findGuest(actor, vmid))
      for (const { vmid, settings } of guests)
        assertMayAllow(actor, vmid, { now: settings, before: records.guest(cluster, vmid)?.settings ?? null })
      for (const { vmid, settings } of guests) await records.saveSettings(cluster, vmid, settings)
      await auditSettings('guest-update-settings', actor, JSON.stringify(guests), { cluster: cluster.record.id })
      service.check()
    },
    check() {
      for (const cluster of clusters()) {
        const poller = cluster.anyPoller()
        if (!poller) continue
        const backupsOn = (storage: string) =>
          [...poller.gathered().backups.listings().values()].filter(([first]) => first?.storage === storage).flat()
        const guests = [...poller.clusterState().guests.values()]
        inputs.set(
          cluster.record.id,
          updateProblemsOf(cluster, guests, records, { now: unixSeconds(clock), backupsOn }),
        )
      }
    },
    ruleInput: inputs.of,
  }
  return service
}
