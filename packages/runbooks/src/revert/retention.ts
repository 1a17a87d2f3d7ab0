import { backupLimit, parseRetentionRules, type StoredSettings } from '@steward/pve-format'
import type { PveReader } from '../pve-reader.ts'

type States = { now: StoredSettings | null; former: StoredSettings | null }

/** The former retention, if it would delete backups that are kept now. */
export async function shorterRetention(
  kind: 'storage' | 'job',
  { now, former }: States,
  pve: PveReader,
): Promise<string | undefined> {
  if (former === null) return undefined
  /** A job without rules has those of its storage (pve-manager: PVE/VZDump.pm). */
  const rulesOf = async (settings: StoredSettings) =>
    settings['prune-backups'] ??
    (kind === 'job' ? (await pve.cluster.kept('storage', storageOf(settings)))?.['prune-backups'] : undefined)
  // Nothing is deleted by a job that is gone, or on a storage that it does not use.
  const present = now !== null && storageOf(now) === storageOf(former) ? await rulesOf(now) : undefined
  const then = await rulesOf(former)
  return keepsLess(then, present) ? then : undefined
}

const storageOf = (job: StoredSettings) => job['storage'] ?? 'local'

/** Without rules, all backups are kept. */
function keepsLess(rules: string | undefined, than: string | undefined): boolean {
  const [then, present] = [parseRetentionRules(rules), parseRetentionRules(than)]
  const isLess = ([rule, count]: [string, number]) => (then[rule] ?? 0) < count
  return backupLimit(then) > 0 && (backupLimit(present) === 0 || Object.entries(present).some(isLess))
}
