import type { ComparisonRow, RunCheck } from '@steward/contracts'
import { revertibleKeys, type StoredSettings } from '@steward/pve-format'
import type { EntryChange } from '../resource/entries.ts'
import { defineResource, listChecks, inform, say, warn } from '../resource/index.ts'
import { requestOf, withEntry, type HaCluster } from './cluster.ts'
import { compareFailover, previewChecks } from './preview.ts'
import { readHaForPlan, readUnmanaged, unmanagedScope } from './read.ts'
import { resourceList } from './resource-list.ts'

/** Whether HA starts or stops the guest because of a change. */
export function powerEffectOf(ha: HaCluster, { id, from, to }: EntryChange): 'starts' | 'stops' | null {
  const [request, isRunning] = [to && requestOf(to), ha.guests[id]?.isRunning]
  if (!request || request === 'ignored' || (from && request === requestOf(from))) return null
  if (request === 'started') return isRunning ? null : 'starts'
  return isRunning === false ? null : 'stops'
}

/** A guest that is added while it is stopped is judged as if it ran, which it will one day. */
const judged = ({ id, from, to }: EntryChange): { id: string; to: StoredSettings | null } => ({
  id,
  to: to && !from ? { ...to, state: 'started' } : to,
})

export function resourceChecks(ha: HaCluster, change: EntryChange): RunCheck[] {
  const { id, from, to } = change
  if (!to) return []
  const name = ha.guests[id]?.name ?? id
  const effect = powerEffectOf(ha, change)
  const isFragile = ha.nodes.length === 2 && ha.nodes.some(({ isQuorateWithout }) => isQuorateWithout === false)
  return listChecks(
    effect && warn('power', say(`ha.${effect}`, { name })),
    !effect && !from && requestOf(to) === 'stopped' && inform('power', say('ha.stays-stopped', { name })),
    !from && ha.nodes.length === 1 && warn('nodes', say('setting.ha-one-node')),
    !from && isFragile && warn('nodes', say('setting.ha-two-nodes')),
    previewChecks(ha, withEntry(ha, 'resources', judged(change)), withEntry(ha, 'resources', change)),
  )
}

export const compareResource = (ha: HaCluster, change: EntryChange): ComparisonRow[] =>
  compareFailover(ha, withEntry(ha, 'resources', judged(change)), [change.id])

export const haResource = defineResource({
  kind: 'ha',
  source: 'pve-ha-manager: src/PVE/API2/HA/Resources.pm',
  noun: 'ha-resource',
  path: '/cluster/ha/resources',
  entryPath: '/cluster/ha/resources/{sid}',
  idKey: 'sid',
  readRows: async (pve, { scope }) =>
    scope === unmanagedScope ? (await readUnmanaged(pve)).map((sid) => ({ sid })) : pve.get('/cluster/ha/resources'),
  defaults: { state: 'started', failback: '1', 'auto-rebalance': '1', max_relocate: '1', max_restart: '1' },
  computed: ['errors'],
  digestFrom: 'list',
  privilege: { privilege: 'Sys.Console', on: '/' },
  revert: { keys: [...revertibleKeys.ha], addsAndRemoves: true },
  alsoChanges: ['ha-rule', 'ha-group'],
  list: resourceList,
  read: async (sid, pve) => ({ ha: await readHaForPlan(pve, sid) }),
  // The stored runs of Put back from earlier releases lack `ha`.
  checks: (change, readings) => ('ha' in readings ? resourceChecks(readings.ha, change) : []),
  compare: (change, readings) => ('ha' in readings ? compareResource(readings.ha, change) : []),
})
