import { PveError, type PveApi } from '@steward/pve-client'
import type { NodeReferences } from '@steward/runbooks'

const namesIn = (list: string | undefined): string[] => (list ?? '').split(/[,; ]+/).filter(Boolean)

/** The cluster's lists that contain a node; any other node can read them. */
export async function readNodeReferences(api: PveApi, node: string): Promise<NodeReferences> {
  const [jobs, guests, storages, backups, ha, rules, groups] = await Promise.all([
    api.call('clusterReplication', {}),
    api.call('clusterResources', { type: 'vm' }),
    api.call('storageConfig', {}),
    api.call('clusterBackup', {}),
    api.call('clusterHaStatus', {}),
    unlessOtherRelease(api.call('haRules', {})),
    unlessOtherRelease(api.call('haGroups', {})),
  ])
  const there = new Set(guests.data.flatMap((row) => (row.node === node && row.vmid !== undefined ? [row.vmid] : [])))
  const isNamed = (nodes: string | undefined) => namesIn(nodes).some((entry) => entry.split(':')[0] === node)
  const own = storages.data
    // A storage of this node alone would be removed, and PVE would delete its encryption key with it.
    .filter(({ nodes, 'encryption-key': key }) => isNamed(nodes) && (key === undefined || namesIn(nodes).length > 1))
    .map(({ storage, nodes }) => ({ id: storage, nodes: namesIn(nodes).toSorted() }))
  const going = new Set(own.filter(({ nodes }) => nodes.length === 1).map(({ id }) => id))
  const orphans = backups.data.filter((job) => job.storage !== undefined && going.has(job.storage))
  // PVE lists the entries in a different order each time, but a plan must not change.
  return {
    replications: jobs.data
      .filter((job) => job.target === node || there.has(job.guest))
      .map(({ id }) => id)
      .toSorted(),
    storages: own.toSorted(byId),
    backups: backups.data
      .filter((job) => isNamed(job.node))
      .map(({ id }) => id)
      .toSorted(),
    orphans: orphans.map(({ id, comment }) => comment ?? id).toSorted(),
    services: ha.data
      .flatMap((row) =>
        row.type === 'service' && row.node === node && row.state !== 'ignored' ? [row.sid ?? row.id] : [],
      )
      .toSorted(),
    rules: rules
      .flatMap((row) => (isNamed(row.nodes) ? [{ id: row.rule, nodes: namesIn(row.nodes).toSorted() }] : []))
      .toSorted(byId),
    groups: groups
      .flatMap((row) => (isNamed(row.nodes) ? [{ id: row.group, nodes: namesIn(row.nodes).toSorted() }] : []))
      .toSorted(byId),
  }
}

export async function readHaRulesOf(api: PveApi, sid: string): Promise<string[]> {
  const rules = await unlessOtherRelease(api.call('haRules', {}))
  return rules.flatMap(({ rule, resources }) => (namesIn(resources).includes(sid) ? [rule] : [])).toSorted()
}

export const readHaGroups = async (api: PveApi): Promise<string[]> =>
  (await unlessOtherRelease(api.call('haGroups', {}))).map(({ group }) => group)

const byId = (a: { id: string }, b: { id: string }) => (a.id < b.id ? -1 : 1)

/** HA has groups up to PVE 8 and rules since 9; the other call fails (docs/dev/pve-behaviour.md §14.2). */
async function unlessOtherRelease<Row>(pending: Promise<{ data: readonly Row[] }>): Promise<readonly Row[]> {
  try {
    return (await pending).data
  } catch (error) {
    if (error instanceof PveError && error.kind === 'not-in-this-version') return []
    throw error
  }
}
