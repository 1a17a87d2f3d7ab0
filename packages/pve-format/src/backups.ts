import { utcOffsetSec } from './utc-offset.ts'

/** The guest and the node's local time, as encoded in a backup's name. */
export type BackupName = { vmid: number; kind: 'qemu' | 'lxc'; madeAt: number }

/** The names of vzdump's files, and of snapshots in Proxmox Backup Server. */
const file = /vzdump-(qemu|lxc|openvz)-(\d{3,9})-(?:(\d{4})_(\d\d)_(\d\d)-(\d\d)_(\d\d)_(\d\d))?/
const standardFile = /(?:^|[:/])vzdump-[a-z]+-\d+-[\d_]{10}-[\d_]{8}\.(?:tgz|(?:tar|vma)(?:\.\w+)?)$/
const snapshot = /(?:^|[:/])backup\/(vm|ct)\/(\d{3,9})\/(\S*)/

/**
 * Parses a backup's name; returns null if it names no guest. `madeAt` treats the node's local time as UTC, and is 0 if
 * the name has no time.
 */
export function parseBackupName(volid: string): BackupName | null {
  const [, type, vmid, ...time] = file.exec(volid) ?? []
  if (vmid !== undefined) {
    const [year = 0, month = 1, day = 1, hour = 0, minute = 0, second = 0] = time.filter(Boolean).map(Number)
    const madeAt = year === 0 ? 0 : Date.UTC(year, month - 1, day, hour, minute, second) / 1000
    return { vmid: Number(vmid), kind: type === 'qemu' ? 'qemu' : 'lxc', madeAt }
  }
  const [, group, groupId, at = ''] = snapshot.exec(volid) ?? []
  if (groupId === undefined) return null
  return { vmid: Number(groupId), kind: group === 'vm' ? 'qemu' : 'lxc', madeAt: Date.parse(at) / 1000 || 0 }
}

/**
 * A Backup Server lists a backup from its start, but without a size until it is complete. PVE reports that as one byte
 * (pve-storage: src/PVE/Storage/PBSPlugin.pm, list_volumes).
 */
export const isUnfinishedBackup = (volid: string, bytes: number | null | undefined): boolean =>
  bytes === 1 && snapshot.test(volid)

const toLocalTime = (at: number, timeZone?: string | null): number => at + (utcOffsetSec(at, timeZone ?? 'UTC') ?? 0)

/**
 * When a backup was made by the local clock, treated as UTC. A file's name has the node's time, but a Backup Server's
 * name has UTC, which stays if the time zone is not known.
 */
export function localBackupTime(volid: string, timeZone?: string | null): number {
  const madeAt = parseBackupName(volid)?.madeAt ?? 0
  return madeAt === 0 || file.test(volid) ? madeAt : toLocalTime(madeAt, timeZone)
}

/** A storage's retention rules per guest: `keep-last`, `keep-daily` and so on. Without rules, all backups are kept. */
export type RetentionRules = Readonly<Record<string, number>>

export function parseRetentionRules(rules: string | Readonly<Record<string, unknown>> | undefined): RetentionRules {
  const pairs =
    typeof rules === 'string' ? rules.split(',').map((rule) => rule.split('=')) : Object.entries(rules ?? {})
  const counts = pairs.flatMap(([name = '', count]): [string, number][] => {
    const kept = Number(count)
    return String(name).startsWith('keep-') && kept > 0 ? [[String(name), kept]] : []
  })
  return counts.some(([name]) => name === 'keep-all') ? {} : Object.fromEntries(counts)
}

/**
 * The number of backups per guest at which PVE only makes another if it may delete an older one (pve-manager:
 * PVE/VZDump.pm). 0 means no limit.
 */
export const backupLimit = (keep: RetentionRules): number => Object.values(keep).reduce((sum, count) => sum + count, 0)

type Kept = { volid: string; takenAt: number | null; protected: boolean }

/**
 * The retention rules in the order in which PVE applies them. Each keeps the newest backup per period, for the
 * configured number of periods.
 */
const spans: readonly [string, (at: Date, volid: string) => string][] = [
  ['keep-last', (_, volid) => volid],
  ['keep-hourly', (at) => at.toISOString().slice(0, 13)],
  ['keep-daily', (at) => at.toISOString().slice(0, 10)],
  ['keep-weekly', isoWeek],
  ['keep-monthly', (at) => at.toISOString().slice(0, 7)],
  ['keep-yearly', (at) => at.toISOString().slice(0, 4)],
]

/** A week belongs to the year of its Thursday. */
function isoWeek(at: Date): string {
  const thursday = new Date(at.getTime() + (4 - (at.getUTCDay() || 7)) * 86_400_000)
  return (
    thursday.toISOString().slice(0, 5) +
    Math.floor((thursday.getTime() - Date.UTC(thursday.getUTCFullYear())) / 604_800_000)
  )
}

/**
 * Backups of one guest that PVE deletes after another one is made at `now` (pve-storage: src/PVE/Storage.pm,
 * prune_mark_backup_group). Days and weeks are those of the node's clock, which the names of files use too. A Backup
 * Server uses its own clock (proxmox-backup: pbs-datastore/src/prune.rs), which PVE does not show, so it is taken to be
 * in the node's `timeZone`.
 */
export function backupsToPrune(
  keep: RetentionRules,
  backups: readonly Kept[],
  now: number,
  timeZone?: string | null,
): string[] {
  if (backupLimit(keep) === 0) return []
  const dated = backups.flatMap(({ volid, takenAt, protected: isProtected }) => {
    const madeAt = parseBackupName(volid)?.madeAt ?? 0
    // PVE does not delete renamed or protected backups.
    return madeAt === 0 || isProtected || (file.test(volid) && !standardFile.test(volid))
      ? []
      : [{ volid, madeAt, localAt: localBackupTime(volid, timeZone), ahead: takenAt === null ? 0 : madeAt - takenAt }]
  })
  const [latest] = dated.toSorted((a, b) => b.madeAt - a.madeAt)
  const nextAt = now + (latest?.ahead ?? 0)
  const next = {
    volid: '',
    madeAt: nextAt,
    localAt: file.test(latest?.volid ?? '') ? nextAt : toLocalTime(now, timeZone),
  }
  const rows = [next, ...dated].toSorted((a, b) => b.madeAt - a.madeAt)
  const marks = new Map<string, 'kept' | 'gone'>()
  for (const [rule, spanOf] of spans) {
    const count = keep[rule] ?? 0
    const spanAt = (row: typeof next) => spanOf(new Date(row.localAt * 1000), row.volid)
    const before = new Set(rows.filter(({ volid }) => marks.get(volid) === 'kept').map(spanAt))
    const taken = new Set<string>()
    for (const row of count === 0 ? [] : rows) {
      const span = spanAt(row)
      if (marks.has(row.volid) || before.has(span)) continue
      if (taken.size >= count && !taken.has(span)) break
      marks.set(row.volid, taken.has(span) ? 'gone' : 'kept')
      taken.add(span)
    }
  }
  return rows.flatMap(({ volid }) => (volid === '' || marks.get(volid) === 'kept' ? [] : [volid]))
}
