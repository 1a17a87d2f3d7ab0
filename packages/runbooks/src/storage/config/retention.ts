import { backupLimit, parseRetentionRules, type StoredSettings } from '@steward/pve-format'
import type { PveReader } from '../../pve-reader.ts'
import { readEntry } from '../../resource/entries.ts'
import { storageResource } from './resource.ts'

type States = { now: StoredSettings | null; former: StoredSettings | null }

/** The former retention, if it would delete backups that are kept now. */
export async function shorterRetention(
  kind: 'storage' | 'job',
  { now, former }: States,
  pve: PveReader,
): Promise<string | undefined> {
  if (former === null) return undefined
  for (const storage of await defaultStorages(kind === 'job' ? [now, former] : [], pve)) {
    const storageOf = (job: StoredSettings) => job['storage'] ?? storage
    /** A job without rules has those of its storage (pve-manager: PVE/VZDump.pm). */
    const rulesOf = async (settings: StoredSettings) =>
      settings['prune-backups'] ??
      (kind === 'job' ? (await readEntry(storageResource, storageOf(settings), pve))?.['prune-backups'] : undefined)
    // Nothing is deleted by a job that is gone, or on a storage that it does not use.
    const present = now !== null && storageOf(now) === storageOf(former) ? await rulesOf(now) : undefined
    const then = await rulesOf(former)
    if (keepsLess(then, present)) return then
  }
  return undefined
}

/** Where the nodes write a job without a storage. They are only asked if one of the jobs has none. */
async function defaultStorages(jobs: readonly (StoredSettings | null)[], pve: PveReader): Promise<Set<string>> {
  const nodes = jobs.some((job) => job && !job['storage']) ? await pve.cluster.nodes() : []
  const defaults = await Promise.all(
    nodes.filter(({ isMember }) => isMember).map(({ name }) => pve.backup.defaults({ node: name })),
  )
  const storages = defaults.flatMap((options) => options?.['storage'] ?? [])
  return new Set(storages.length > 0 ? storages : ['local'])
}

/** Without rules, all backups are kept. */
function keepsLess(rules: string | undefined, than: string | undefined): boolean {
  const [then, present] = [parseRetentionRules(rules), parseRetentionRules(than)]
  const isLess = ([rule, count]: [string, number]) => (then[rule] ?? 0) < count
  return backupLimit(then) > 0 && (backupLimit(present) === 0 || Object.entries(present).some(isLess))
}
