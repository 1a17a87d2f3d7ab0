import type { ClusterState } from '@steward/cluster-state'
import type { GuestBackup } from '@steward/contracts'
import type { NewestBackups } from '@steward/diagnostics'
import {
  isEmptyVmConfig,
  parseBackupName,
  parseProperty,
  type BackupMarks,
  type ConfigValues,
  type StorageConfig,
} from '@steward/pve-format'
import { backupVerdict } from '@steward/verdicts'
import { serializeGuestIdentity } from '../../data/store/tables/guest-identities.ts'
import type { DamagedBackups } from '../../data/store/tables/restore-tests.ts'
import { clusterWideKey, recordReading, type ReadingStore } from '../../pve/readers/reading-store.ts'
import { isOfFormerGuest, isOfOtherType, nextArchiveToOpen, type CurrentGuest } from './ownership.ts'
import { listedMarksOf, type ListedFile } from './listed-marks.ts'

/**
 * What Steward knows about backups beyond PVE's lists. Plans, lists and rules all ask here, so that they agree about
 * each archive.
 */
export type BackupCatalog = {
  /**
   * All code that lists backups must apply these marks. `storages`: their settings, if the caller has newer ones than
   * the last poll.
   */
  marksOf(file: ListedFile, storages?: readonly StorageConfig[]): BackupMarks
  /** A guest's own damaged archives, and its newest good one on each storage. */
  decidingArchives(vmid: number): { volid: string; takenAt: number; isGood: boolean }[]
  /** Backup tasks of this VMID that began earlier belong to a former guest. */
  ownSince(vmid: number): number
  /** The last complete list of each storage. It includes backups that a user may not see. */
  listings(): ReadonlyMap<string, readonly GuestBackup[]>
  hasBackups(vmid: number): boolean
  /** For each guest at most one archive whose configuration would show whose it is. */
  archivesToOpen(): GuestBackup[]
  /** Keeps the complete list of a storage, and returns its summary for the rules. */
  setListing(storage: string, backups: readonly GuestBackup[]): NewestBackups
  setArchivedConfig(backup: GuestBackup, values: ConfigValues | null): void
  /** The identities in the opened archives, to be stored: only a signed-in user can open them again. */
  archivedIdentities(): [volid: string, identity: string][]
  restoreArchivedIdentities(identities: readonly (readonly [string, string])[]): void
  /** When a node's tasks last created a container with each VMID. Only a VM has that time in its configuration. */
  setContainerCreations(node: string, times: ReadonlyMap<number, number>): void
  /** Updates the summaries from the kept lists, because a storage can only be listed while a user is signed in. */
  update(state: Pick<ClusterState, 'guests' | 'tasks'>): void
  /** Changes whenever a verdict may have changed. */
  version(): number
}

export type CatalogSources = {
  damagedBackups?: () => DamagedBackups
  /** When the guest replaced another one with its VMID (Unix seconds); 0 if Steward has seen no other. */
  guestSince?: (vmid: string) => number
  /** Whether the archives on this storage can be opened now. */
  canOpenArchives?: (storage: string) => boolean
}

/** Whose the backups under one VMID are. */
type Verdict = {
  guest: CurrentGuest | null
  former: ReadonlySet<GuestBackup>
  toOpen: GuestBackup | null
  ownSince: number
}

export function createBackupCatalog(inputs: ReadingStore, sources: CatalogSources): BackupCatalog {
  const { damagedBackups, guestSince = () => 0, canOpenArchives = () => false } = sources
  const listings = new Map<string, readonly GuestBackup[]>()
  const archived = new Map<string, string | null>()
  const creations = new Map<string, ReadonlyMap<number, number>>()
  const verdicts = new Map<number, Verdict>()
  let byVmid = new Map<number, GuestBackup[]>()
  let guests: ClusterState['guests'] = new Map()
  let damaged = damagedBackups?.()
  /** VMIDs with a backup that only its age assigns to a former guest, and that is about to be opened. */
  let undecided = new Set<number>()
  let version = 0
  const polledStorages = () => inputs.storageConfig.read.get(clusterWideKey)?.value
  let storageKeys: string | undefined

  function currentGuest(vmid: number): CurrentGuest | null {
    const row = guests.get(String(vmid))
    if (!row) return null
    const values = inputs.guestConfigs.read.get(row.id)?.value.values
    // The remains of a failed restore are no new owner of the VMID.
    if (row.kind === 'qemu' && values && isEmptyVmConfig(values)) return null
    const { config = null, createdAt = 0 } = values ? identityOf(values) : {}
    const created = row.kind === 'qemu' ? createdAt : (creations.get(row.node)?.get(vmid) ?? 0)
    return { kind: row.kind, name: row.name, config, since: Math.max(created, guestSince(row.id)) }
  }

  function judge(backups: readonly GuestBackup[], guest: CurrentGuest | null): Verdict {
    if (!guest) return { guest, former: new Set(), toOpen: null, ownSince: 0 }
    const former = new Set(backups.filter((backup) => isOfFormerGuest(backup, guest, archived)))
    const afterFormer = Math.max(guest.since, ...[...former].map(({ takenAt }) => takenAt + 1))
    const ownSince = Math.min(afterFormer, backups.find((backup) => !former.has(backup))?.takenAt ?? Infinity)
    return { guest, former, ownSince, toOpen: nextArchiveToOpen(backups, guest, archived) }
  }

  function refresh() {
    const keys = polledStorages()
      ?.map((row) => `${row.storage} ${row['encryption-key']}`)
      .toSorted()
      .join()
    let hasChanged = damaged !== damagedBackups?.() || keys !== storageKeys
    storageKeys = keys
    damaged = damagedBackups?.()
    const waiting = new Set<number>()
    for (const [vmid, backups] of byVmid) {
      const [guest, known] = [currentGuest(vmid), verdicts.get(vmid)]
      const verdict = known && isUnchanged(known.guest, guest) ? known : judge(backups, guest)
      verdicts.set(vmid, verdict)
      const { toOpen, former } = verdict
      if (toOpen && former.has(toOpen) && canOpenArchives(toOpen.storage)) waiting.add(vmid)
      hasChanged ||= verdict !== known || waiting.has(vmid) !== undecided.has(vmid)
    }
    undecided = waiting
    if (!hasChanged) return
    version += 1
    for (const [storage, reading] of inputs.newestBackups.read)
      recordReading(inputs.newestBackups, storage, { ...reading, value: summarize(storage) })
  }

  const verdictOf = (backup: GuestBackup) =>
    backupVerdict({
      verified: backup.verified,
      ...listedMarksOf(backup, polledStorages()),
      ...(damaged?.has(backup.volid) && { failedRestoreTest: true }),
      ...(verdicts.get(backup.vmid)?.former.has(backup) && { isOfFormerGuest: true }),
    })

  const summarize = (storage: string): NewestBackups =>
    [...Map.groupBy(listings.get(storage) ?? [], ({ vmid }) => vmid)].flatMap(([vmid, backups]) => {
      const { guest, former } = verdicts.get(vmid) ?? {}
      const good = backups.filter((backup) => verdictOf(backup).isGood)
      const own: NewestBackups = [
        ...(good.length > 0 ? [{ vmid, takenAt: newestOf(good) }] : []),
        ...missingKeyEntries(vmid, backups, polledStorages()),
      ]
      const unprotected = backups.filter((backup) => former?.has(backup) && !backup.isProtected)
      if (!guest || unprotected.length === 0) return own
      const prunable = unprotected.filter((backup) => !isOfOtherType(backup, guest)).length
      const counts = { unprotected: unprotected.length, prunable, isUnsure: undecided.has(vmid) }
      return [...own, { vmid, takenAt: newestOf(unprotected), former: counts }]
    })

  return {
    marksOf(file, storages = polledStorages()) {
      const { volid, vmid, ctime, takenAt = ctime ?? Infinity } = file
      const guest = vmid !== undefined && parseBackupName(volid) && currentGuest(vmid)
      return {
        ...listedMarksOf(file, storages),
        ...(damagedBackups?.().has(volid) && { failedRestoreTest: true }),
        ...(guest && isOfFormerGuest({ volid, takenAt }, guest, archived) && { isOfFormerGuest: true }),
      }
    },
    decidingArchives(vmid) {
      const found = new Map<string, { volid: string; takenAt: number; isGood: boolean }>()
      // A test's result also counts while the archive's storage has not been listed.
      for (const [volid, test] of damaged ?? [])
        if (test.vmid === vmid && test.backupAt !== null)
          found.set(volid, { volid, takenAt: test.backupAt, isGood: false })
      for (const backup of byVmid.get(vmid) ?? []) {
        const { volid, takenAt, storage } = backup
        const { isOwn, isGood, fault } = verdictOf(backup)
        // Neither a backup in progress nor a replaced key means that the job has failed.
        if (isGood || (isOwn && fault === 'damaged')) found.set(isGood ? storage : volid, { volid, takenAt, isGood })
      }
      return [...found.values()]
    },
    ownSince: (vmid) => verdicts.get(vmid)?.ownSince ?? currentGuest(vmid)?.since ?? guestSince(String(vmid)),
    listings: () => listings,
    hasBackups: (vmid) => byVmid.has(vmid),
    archivesToOpen: () =>
      [...verdicts.values()].flatMap(({ toOpen }) => (toOpen && canOpenArchives(toOpen.storage) ? [toOpen] : [])),
    setListing(storage, backups) {
      listings.set(storage, backups)
      const all = [...listings.values()].flat().toSorted((a, b) => a.takenAt - b.takenAt)
      byVmid = Map.groupBy(all, ({ vmid }) => vmid)
      const listed = new Set(all.map(({ volid }) => volid))
      for (const volid of archived.keys()) if (!listed.has(volid)) archived.delete(volid)
      // Archives that could not be opened get another try, now that their storage responds.
      for (const { volid } of backups) if (archived.get(volid) === null) archived.delete(volid)
      verdicts.clear()
      refresh()
      return summarize(storage)
    },
    setArchivedConfig({ volid, vmid }, values) {
      // A damaged archive may show an empty configuration.
      archived.set(volid, values && Object.keys(values).length > 0 ? serializeGuestIdentity(values) : null)
      verdicts.delete(vmid)
      refresh()
    },
    archivedIdentities: () =>
      [...archived].flatMap(([volid, identity]): [string, string][] => (identity === null ? [] : [[volid, identity]])),
    restoreArchivedIdentities(stored) {
      for (const [volid, identity] of stored) archived.set(volid, identity)
      verdicts.clear()
      refresh()
    },
    setContainerCreations(node, times) {
      creations.set(node, times)
      refresh()
    },
    update(current) {
      guests = current.guests
      // The cluster's list has a new container's task before its node's tasks are read.
      for (const { type, state, node, subject, startedAt } of current.tasks.values())
        if (type === 'vzcreate' && state === 'ok' && startedAt > (creations.get(node)?.get(Number(subject)) ?? 0))
          creations.set(node, new Map(creations.get(node)).set(Number(subject), startedAt))
      refresh()
    },
    version: () => version,
  }
}

const newestOf = (backups: readonly GuestBackup[]): number => Math.max(...backups.map(({ takenAt }) => takenAt))

function missingKeyEntries(
  vmid: number,
  backups: readonly GuestBackup[],
  storages?: readonly StorageConfig[],
): NewestBackups {
  const byKey = Map.groupBy(backups, (backup) => listedMarksOf(backup, storages).missingKey)
  return [...byKey].flatMap(([fingerprint, some]) =>
    fingerprint ? { vmid, takenAt: newestOf(some), missingKey: { fingerprint, count: some.length } } : [],
  )
}

const isUnchanged = (a: CurrentGuest | null, b: CurrentGuest | null): boolean =>
  a?.kind === b?.kind && a?.name === b?.name && a?.config === b?.config && a?.since === b?.since

/** Each update looks at all guests, while their configurations rarely change. */
const identities = new WeakMap<ConfigValues, { config: string; createdAt: number }>()

function identityOf(values: ConfigValues) {
  return identities.getOrInsertComputed(values, () => ({
    config: serializeGuestIdentity(values),
    createdAt: Number(parseProperty(values['meta'] ?? '').options['ctime']) || 0,
  }))
}
