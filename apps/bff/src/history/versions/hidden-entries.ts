import type { VersionKind } from '@steward/contracts'
import type { PveApi } from '@steward/pve-client'

type Audit = readonly [path: string, privilege: string]

/** PVE leaves entries out of these lists, without an error, unless the token may audit them. */
const audits: Partial<Record<VersionKind, (id: string) => Audit>> = {
  storage: (id) => [`/storage/${id}`, 'Datastore.Audit'],
  pool: (id) => [`/pool/${id}`, 'Pool.Audit'],
  replication: (id) => [`/vms/${id.split('-')[0]}`, 'VM.Audit'],
  user: () => ['/access/groups', 'Sys.Audit'],
  group: (id) => [`/access/groups/${id}`, 'Sys.Audit'],
  acl: () => ['/access', 'Sys.Audit'],
}

/** Which of the entries that are missing from a list may only be hidden from the token; null if PVE does not say. */
export async function findHiddenEntries(
  api: PveApi | null,
  kind: VersionKind,
  missing: readonly string[],
): Promise<string[] | null> {
  const auditOf = audits[kind]
  if (!auditOf) return []
  const hidden: string[] = []
  for (const [path, ids] of Map.groupBy(missing, (id) => auditOf(id)[0])) {
    const reply = await api?.call('accessPermissions', { path }).catch(() => null)
    if (!reply) return null
    hidden.push(...ids.filter((id) => reply.data[path]?.[auditOf(id)[1]] === undefined))
  }
  return hidden
}
