import { ok, warn } from '../define-runbook.ts'
import type { CephNow, PveReader } from '../pve-reader.ts'
import { nullIfUnreadable } from '../reader/errors.ts'
import { say } from '../say.ts'
import { listNames } from '../shared/list-names.ts'
import { overridableBlock, type EffectResult, type SafetyCheck } from './result.ts'

export const cephRules = ['ceph-unhealthy', 'ceph-not-responding']

const unknown = (node: string): EffectResult => ({ checks: [warn('ceph', say('safety.ceph-unknown', { node }))] })
const only = (check: SafetyCheck): EffectResult => ({ checks: [check], replaces: cephRules })

/** Checks whether Ceph's data stays available while a node is down. */
export async function checkCeph(node: string, pve: PveReader): Promise<EffectResult> {
  const ceph = await pve.safety.ceph(node)
  if (ceph === null) return unknown(node)
  // A node whose daemons are all down takes nothing more from Ceph, and its reboot may be the repair.
  if (ceph === 'none' || [ceph.osds, ceph.monitors, ceph.metadataServers ?? []].flat().length === 0)
    return { checks: [], replaces: cephRules }
  const answer = await pve.safety.cephMayStop(node, ceph)
  if (answer && answer.reason !== null)
    return {
      ...only(overridableBlock('ceph', node, say('safety.ceph-unsafe', { node, words: answer.reason }), cephRules)),
      impact: { downtime: 'paused', data: 'none', says: null },
    }
  // Ceph's own check only counts replicas, and allows a stop despite damaged data or a full pool.
  if (ceph.errors)
    return only(overridableBlock('ceph', node, say('safety.ceph-errors', { node, words: ceph.errors }), cephRules))
  if (answer) return checkAllowedStop(node, ceph, pve)
  const status = await pve.get('/nodes/{node}/ceph/status', { node }).catch(nullIfUnreadable)
  return status?.mgrmap?.available === 0
    ? only(overridableBlock('ceph', node, say('ceph.no-manager', { node }), cephRules))
    : unknown(node)
}

/** Ceph still counts on a node whose shutdown has begun, for as long as that waits for its guests. */
export async function checkOthersStopping(node: string, pve: PveReader): Promise<EffectResult | null> {
  const stopping = (await pve.safety.votes())?.stopping?.filter((name) => name !== node) ?? []
  const ceph = stopping.length > 0 ? await pve.safety.ceph(node) : null
  if (ceph === null || ceph === 'none' || !ceph.hosts.includes(node)) return null
  const names = listNames(stopping.filter((name) => ceph.hosts.includes(name)))
  if (names === '') return null
  return {
    ...only(overridableBlock('ceph', node, say('ceph.others-stopping', { node, names }), cephRules)),
    impact: { downtime: 'paused', data: 'none', says: null },
  }
}

/** PVE asks Ceph about one OSD at a time, which says nothing about a pool with several copies on one node. */
async function checkAllowedStop(node: string, { osds, degraded }: CephNow, pve: PveReader): Promise<EffectResult> {
  const pools = osds.length > 1 ? await readPoolsByOsd(node, pve).catch(nullIfUnreadable) : []
  if (pools === null) return unknown(node)
  if (pools.length > 0)
    return only({
      ...warn('ceph', say('ceph.copies-on-one-node', { node, names: listNames(pools) })),
      command: `ceph osd ok-to-stop ${osds.toSorted((a, b) => a - b).join(' ')}`,
    })
  return only(
    degraded > 0
      ? { ...warn('ceph', say('safety.ceph-degraded', { node })), rules: cephRules }
      : ok('ceph', say('safety.ceph-safe', { node })),
  )
}

/** The pools that spread their copies over OSDs instead of hosts. */
async function readPoolsByOsd(node: string, pve: PveReader): Promise<string[]> {
  const { rules } = await pve.get('/nodes/{node}/ceph/crush', { node })
  const byOsd = rules.filter(({ failureDomain }) => failureDomain === 'osd').map(({ name }) => name)
  if (byOsd.length === 0) return []
  const pools = await pve.get('/nodes/{node}/ceph/pool', { node })
  return pools.filter(({ crush_rule_name: rule = '' }) => byOsd.includes(rule)).map(({ pool_name: name }) => name)
}
