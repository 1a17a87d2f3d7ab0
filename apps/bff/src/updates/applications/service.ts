import type { ApplicationDetails, ApplicationSettings, ApplicationsReply, GuestRow } from '@steward/contracts'
import { normalizeWebPageUrl } from '@steward/pve-format'
import { listApplications, reviewUpdates, type PveReader } from '@steward/runbooks'
import type { SettingsAuditor } from '../../data/store/tables/settings-auditor.ts'
import { AppError } from '../../runtime/app-error.ts'
import { unixSeconds, type Clock } from '../../runtime/clock.ts'
import { canSeeGuest, hasPrivilege, type Actor, type Viewer } from '../../users/access/actor.ts'
import { refreshUserAccess } from '../../users/access/permission-refresher.ts'
import { assertHas, assertMayConfigure, findGuest } from '../guests/assertions.ts'
import type { UpdateRecords } from '../guests/records.ts'
import { throwReadError } from '../../changes/runs/execute/errors.ts'
import { toApplicationDetails } from './details.ts'
import { toApplicationGuest, toApplicationRows } from './rows.ts'

type Named = { vmid: number; name: string }
type Changes = { [Key in keyof ApplicationSettings]?: ApplicationSettings[Key] | undefined }

/** The Compose projects in guests, as users see and configure them. */
export type ApplicationService = {
  list(viewer: Viewer, vmid?: string): ApplicationsReply
  /** How many applications of running guests have a newer image. */
  waiting(viewer: Viewer): number
  read(viewer: Viewer, vmid: number, name: string): ApplicationDetails
  refresh(actor: Actor, vmid: number): Promise<void>
  /** The same for an actor whose access has been checked, such as a schedule. */
  readAgain(actor: Actor, vmid: number): Promise<void>
  enable(actor: Actor, vmid: number, isEnabled: boolean): Promise<void>
  saveSettings(actor: Actor, application: Named, changes: Changes): Promise<void>
}

type Deps = {
  clock: Clock
  records: UpdateRecords
  auditSettings: SettingsAuditor
  readerFor: (actor: Actor) => Promise<PveReader>
  onChange: () => void
}

/** Each refresh runs a script in the guest, however many browsers show its page. */
const refreshSec = 30

const visibleGuests = (viewer: Viewer): GuestRow[] =>
  [...viewer.clusterView.poller.clusterState().guests.values()]
    .filter(({ id, template }) => !template && canSeeGuest(viewer, id))
    .toSorted((a, b) => a.vmid - b.vmid)

function checkedPage(given: string | null): string | null {
  const url = given === null ? null : normalizeWebPageUrl(given)
  if (given === null || url !== null) return url
  throw new AppError('bad-input', 'The web page must be an http or https address without a password.')
}

export function createApplicationService({
  clock,
  records,
  auditSettings,
  readerFor,
  onChange,
}: Deps): ApplicationService {
  const refreshes = new Map<string, { at: number; done: Promise<void> }>()

  async function configurable(actor: Actor, vmid: number): Promise<GuestRow> {
    const { cluster, user, auth } = actor
    await refreshUserAccess(cluster, user, cluster.api(auth), clock)
    const guest = findGuest(actor, vmid)
    assertMayConfigure(actor, guest)
    return guest
  }

  async function audit(actor: Actor, what: object) {
    await auditSettings('guest-update-settings', actor, JSON.stringify(what), { cluster: actor.cluster.record.id })
    onChange()
  }

  async function readAgain(actor: Actor, vmid: number) {
    const pve = await readerFor(actor)
    const guest = await pve.guest.find(vmid)
    const found = guest && (await listApplications(guest, pve, { asksRegistries: false }))
    if (guest && found && 'listing' in found) await reviewUpdates(guest, found.listing, pve)
    onChange()
  }

  return {
    readAgain,
    list(viewer, vmid) {
      const guests = visibleGuests(viewer).filter(({ id }) => vmid === undefined || id === vmid)
      return {
        guests: guests.flatMap((guest) => toApplicationGuest(guest, viewer, records) ?? []),
        applications: guests.flatMap((guest) => toApplicationRows(guest, viewer, records)),
      }
    },
    waiting: (viewer) =>
      [...viewer.clusterView.poller.clusterState().guests.values()]
        .filter(
          ({ id, vmid, state }) => state !== 'stopped' && records.host(viewer.cluster, vmid) && canSeeGuest(viewer, id),
        )
        .flatMap((guest) => toApplicationRows(guest, viewer, records))
        .filter(({ update }) => update === 'available').length,
    read(viewer, vmid, name) {
      const details = toApplicationDetails(findGuest(viewer, vmid), name, viewer, records)
      if (details) return details
      throw new AppError('not-found', `Guest ${vmid} has no application ${name}.`)
    },
    async refresh(actor, vmid) {
      const { cluster } = actor
      const guest = findGuest(actor, vmid)
      assertMayConfigure(actor, guest)
      const host = records.host(cluster, vmid)
      // A run reads the guest itself, and a listing in its middle would show half of its work.
      if (!host || guest.state !== 'running' || guest.beingChanged || guest.lock !== null) return
      const key = `${cluster.record.id} ${vmid}`
      const now = unixSeconds(clock)
      const last = refreshes.get(key)
      if (last && Math.abs(now - last.at) < refreshSec) return last.done
      if (host.listing && !host.obstacle && Math.abs(now - host.listing.listedAt) < refreshSec) return
      const entry = { at: now, done: readAgain(actor, vmid).catch(throwReadError) }
      refreshes.set(key, entry)
      return entry.done
    },
    async enable(actor, vmid, isEnabled) {
      await configurable(actor, vmid)
      // Another user's schedule acts on this setting, so it needs what an update by hand does.
      if (isEnabled) assertHas(actor, [{ path: `/vms/${vmid}`, privilege: 'VM.PowerMgmt' }])
      await records.saveHost(actor.cluster, vmid, isEnabled ? {} : null)
      await audit(actor, { vmid, applications: isEnabled })
    },
    async saveSettings(actor, { vmid, name }, { onFailure, webPage }) {
      await configurable(actor, vmid)
      const host = records.host(actor.cluster, vmid)
      if (!host?.listing?.projects.some((project) => project.name === name))
        throw new AppError('not-found', `Guest ${vmid} has no application ${name}.`)
      if (onFailure === 'roll-back') assertHas(actor, [{ path: `/vms/${vmid}`, privilege: 'VM.Snapshot' }])
      const isTrusted = hasPrivilege(actor, { path: '/', privilege: 'Sys.Modify' })
      const changes = {
        ...(onFailure !== undefined && { onFailure }),
        ...(webPage !== undefined && { webPage: checkedPage(webPage), isTrusted }),
      }
      const before = host.choices.find((choice) => choice.name === name)
      const choice = { name, onFailure: null, webPage: null, isTrusted: false, ...before, ...changes }
      await records.saveHost(actor.cluster, vmid, { choices: [...host.choices.filter((it) => it !== before), choice] })
      await audit(actor, { vmid, name, ...changes })
    },
  }
}
