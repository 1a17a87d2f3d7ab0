import type { Volume } from '../world/storage.ts'

/**
 * Retention rules, such as `keep-last` or `keep-daily`, with the number of backups that each keeps. Without a rule, all
 * backups are kept.
 */
export type RetentionRules = Readonly<Record<string, number>>

export function parseRetentionRules(text: string): RetentionRules {
  const rules = text.split(',').flatMap((part): [string, number][] => {
    const [rule = '', count] = part.split('=')
    return rule.startsWith('keep-') ? [[rule, Number(count)]] : []
  })
  const keep = Object.fromEntries(rules)
  return keep['keep-all'] ? {} : Object.fromEntries(rules.filter(([rule, count]) => rule !== 'keep-all' && count > 0))
}

/** The number of backups that a guest may have before an older one must be deleted (pve-manager: PVE/VZDump.pm). */
export const backupLimitOf = (keep: RetentionRules): number =>
  Object.values(keep).reduce((sum, count) => sum + count, 0)

const week = (date: Date): string => {
  const thursday = new Date(date)
  thursday.setUTCDate(date.getUTCDate() + 4 - (date.getUTCDay() || 7))
  return `${thursday.getUTCFullYear()} ${Math.floor((Number(thursday) - Date.UTC(thursday.getUTCFullYear(), 0, 1)) / (7 * 86_400_000))}`
}
const spans: readonly [string, (date: Date) => string][] = [
  ['keep-last', (date) => date.toISOString()],
  ['keep-hourly', (date) => date.toISOString().slice(0, 13)],
  ['keep-daily', (date) => date.toISOString().slice(0, 10)],
  ['keep-weekly', week],
  ['keep-monthly', (date) => date.toISOString().slice(0, 7)],
  ['keep-yearly', (date) => date.toISOString().slice(0, 4)],
]

/**
 * The backups that no rule keeps. Each rule keeps the newest backup of each period that the rules before it did not
 * cover (pve-storage: src/PVE/Storage.pm, prune_mark_backup_group).
 */
export function backupsToPrune(volumes: readonly Volume[], keep: RetentionRules): Volume[] {
  if (backupLimitOf(keep) === 0) return []
  const all = volumes.filter((volume) => !volume.protected).toSorted((a, b) => b.ctime - a.ctime)
  // A Backup Server counts no unfinished backup, and only keeps one that may still be running.
  const open = all.filter(({ format, size }) => !(format.startsWith('pbs-') && size === 1))
  const candidates = all.filter((volume, at) => at > 0 || open.includes(volume))
  const marks = new Map<Volume, 'keep' | 'remove'>()
  for (const [rule, spanOf] of spans) {
    const count = keep[rule] ?? 0
    const span = (volume: Volume) => spanOf(new Date(volume.ctime * 1000))
    const taken = new Set(open.filter((backup) => marks.get(backup) === 'keep').map(span))
    const added = new Set<string>()
    for (const backup of count > 0 ? open : []) {
      if (marks.has(backup) || taken.has(span(backup))) continue
      if (!added.has(span(backup)) && added.size >= count) break
      marks.set(backup, added.has(span(backup)) ? 'remove' : 'keep')
      added.add(span(backup))
    }
  }
  return candidates.filter((backup) => marks.get(backup) !== 'keep')
}
