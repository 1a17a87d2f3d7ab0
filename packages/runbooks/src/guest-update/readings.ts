import type { GuestUpdateSettings, TranslatableMessage } from '@steward/contracts'
import type { ConfigValues } from '@steward/pve-format'
import * as z from 'zod'
import { unmountableSnapshots } from '../backup-job/subvolumes.ts'
import { Vmid } from '../form/fields.ts'
import { compareNames } from '../form/suggest.ts'
import { fallsBackToSuspend } from '../guest/backup/backup.ts'
import { excludedDisksIn, type ExcludedDisks } from '../shared/guest/excluded-volumes.ts'
import { readRollback, type RollbackReadings } from '../guest/snapshot/rollback.ts'
import type { GuestNow, PveReader, StoredCount } from '../pve-reader.ts'
import { readStorageConfigs } from '../storage/config/resource.ts'
import { execPrivilege } from '../shared/guest/vm-privileges.ts'
import { accessObstacle } from './access.ts'
import { isPassing } from './count.ts'
import { holdsBack, lastInstalling } from './report.ts'

export const UpdateInput = z.object({
  vmid: Vmid,
  /** Only the plan of a single guest shows removals. A schedule also leaves out what needs a user. */
  by: z.enum(['user', 'batch', 'schedule']).default('user'),
})
export type UpdateInput = z.infer<typeof UpdateInput>

export const UpdateLabel = z.string().regex(/^\d{8}-\d{6}$/)

export type SaveMethod =
  | { kind: 'snapshot' }
  /** `storage` is null if no storage can take the backup. `suspends`: the container is paused for part of it.
   * `protectedLimit`: the storage's limit of protected backups, if the guest has reached it.
   * `mode`: snapshot mode would fail, instead of falling back. */
  | ({
      kind: 'backup'
      storage: string | null
      suspends: boolean
      protectedLimit: number | null
      mode?: 'suspend'
    } & ExcludedDisks)

/** What the updates of packages and of applications both read. */
export type SharedReadings = RollbackReadings & {
  /** Labels the update. The engine ignores `today` when it compares two plans. */
  today: string
  readAt: number
  save: SaveMethod
  webPage: string | null
}

export type UpdateReadings = SharedReadings & {
  settings: GuestUpdateSettings | null
  obstacle: TranslatableMessage | null
  /** The last check, with the names of its packages only. */
  count: (Omit<StoredCount, 'packages'> & { packages: readonly string[] }) | null
  /** The package manager has failed in the last check. */
  hasCheckFailed?: true
  /** The last update went wrong, and nothing has changed since. */
  brokeBefore: boolean
  /** Mounts whose data a rollback leaves as it is. */
  outsideSnapshot: readonly string[]
  /** Settings that wait for the guest's next start. */
  pending: readonly string[]
  /** False for runs of earlier releases, which lack the steps that finish an interrupted installation. */
  canResume: boolean
}

/** A batch may plan updates of several applications of one guest in the same second. */
export function labelAt(now: number, taken: readonly { label: string }[]): string {
  const label = new Date(now * 1000).toISOString().slice(0, 19).replaceAll(/[-:]/g, '').replace('T', '-')
  return taken.some((report) => report.label === label) ? labelAt(now + 1, taken) : label
}

export const mayExecuteIn = (vmid: number, pve: PveReader): boolean =>
  Object.values(execPrivilege).some((privilege) => pve.may(`/vms/${vmid}`, privilege))

export async function readForUpdate({ vmid }: UpdateInput, pve: PveReader): Promise<UpdateReadings> {
  const [readings, stored, reports] = await Promise.all([
    readRollback(vmid, pve),
    pve.guestUpdate.stored(vmid),
    pve.guestUpdate.reports(vmid),
  ])
  const { guest } = readings
  const mayExecute = mayExecuteIn(vmid, pve)
  const mayEnter = guest?.kind === 'lxc' ? pve.guestUpdate.mayEnterContainers : mayExecute
  // Outdated packages show how a guest can be attacked.
  const count = mayEnter ? (stored?.count ?? null) : null
  const hasCheckFailed = mayEnter && stored?.output !== undefined && !isPassing(stored.obstacle)
  const known: UpdateReadings = {
    ...readings,
    ...(hasCheckFailed && { hasCheckFailed }),
    today: labelAt(
      pve.now(),
      reports.filter(({ application }) => application),
    ),
    readAt: pve.now(),
    settings: stored?.settings ?? null,
    obstacle: null,
    count: count && { ...count, packages: count.packages.map(({ name }) => name) },
    brokeBefore: !pve.guestUpdate.isUpdating(vmid) && holdsBack(lastInstalling(reports), count?.packages ?? []),
    save: { kind: 'snapshot' },
    outsideSnapshot: [],
    pending: [],
    webPage: null,
    canResume: true,
  }
  if (!guest || !stored) return known
  const { values, pending } = await pve.guest.config(guest)
  const mayAsk = guest.kind === 'lxc' || mayExecute
  return {
    ...known,
    webPage: pve.guestUpdate.webPage(vmid, values['description'] ?? ''),
    // The plan lists a missing permission by itself.
    obstacle: mayAsk ? await accessObstacle(guest, pve) : null,
    save: await readSaveMethod(guest, values, stored.settings.backupStorage, pve),
    pending: Object.keys(pending),
    outsideSnapshot: Object.keys((await pve.guest.atNextStart(guest)) ?? values).filter((key) =>
      /^(?:virtiofs\d+|lxc\.mount\.entry)$/.test(key),
    ),
  }
}

export async function readSaveMethod(
  guest: GuestNow,
  config: ConfigValues,
  backupStorage: string | null,
  pve: PveReader,
): Promise<SaveMethod> {
  if (await pve.guest.canSnapshot(guest)) return { kind: 'snapshot' }
  const usable = (await pve.storage.on(guest.node))
    .filter(({ active, content }) => active && content.includes('backup'))
    .filter(({ storage }) => pve.may(`/storage/${storage}`, 'Datastore.AllocateSpace'))
    .toSorted((a, b) => (b.free ?? 0) - (a.free ?? 0) || compareNames(a.storage, b.storage))
  const wanted = backupStorage ?? (await pve.guest.lastBackup(guest.vmid))?.storage
  const chosen = usable.find(({ storage }) => storage === wanted) ?? (backupStorage === null ? usable[0] : undefined)
  const needsSuspend = unmountableSnapshots(guest, config, pve).length > 0
  return {
    kind: 'backup',
    storage: chosen?.storage ?? null,
    protectedLimit: chosen ? await reachedProtectedLimit(guest, chosen.storage, pve) : null,
    suspends: needsSuspend || (await fallsBackToSuspend(guest, config, pve)),
    ...(needsSuspend && { mode: 'suspend' }),
    ...excludedDisksIn(guest, config),
  }
}

/** pve-storage: src/PVE/Storage.pm, get_max_protected_backups */
async function reachedProtectedLimit(
  { node, vmid }: GuestNow,
  storage: string,
  pve: PveReader,
): Promise<number | null> {
  const configured = (await readStorageConfigs(pve)).find(({ id }) => id === storage)?.settings['max-protected-backups']
  const limit = Number(configured ?? (pve.may(`/storage/${storage}`, 'Datastore.Allocate') ? -1 : 5))
  const count = (await pve.backup.files({ node, storage, vmid })).filter((file) => file.protected).length
  return limit >= 0 && count >= limit ? limit : null
}
