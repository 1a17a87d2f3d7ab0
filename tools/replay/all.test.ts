import { pveCalls, type CallName } from '@steward/pve-client'
import { describe, expect, test } from 'vitest'
import type { Recording } from '@steward/pve-recordings'
import { findingSummary, confirmedFindings } from './testing/findings.ts'
import { recordedReads, dataOf, pathParamsOf } from './testing/recordings.ts'
import { createReplayObserver } from './testing/world.ts'

/** Checks all recordings of a real PVE for unknown states, lost fields and false alarms. */

const reads = () => recordedReads.filter(({ status, body }) => status === 200 && body !== undefined)
const callOf = (recording: Recording) =>
  (Object.keys(pveCalls) as CallName[]).find(
    (name) => pveCalls[name].method === 'GET' && pathParamsOf(name, recording) !== null,
  )

/** Fields of PVE's responses that Steward does not use, by call. Review a new field before adding it here. */
const notWanted = [
  // The tree is flattened to its OSDs.
  'cephOsds root',
  'cephPools crush_rule',
  'cephPools min_size',
  'cephPools pool',
  'cephPools size',
  'cephPools type',
  'cephStatus monmap',
  'cephStatus.health mutes',
  'cephStatus.health.checks.NAME.summary count',
  'clusterHaManager quorum',
  'clusterHaManager.lrm_status.NODE mode',
  'clusterHaManager.lrm_status.NODE results',
  'clusterHaManager.lrm_status.NODE timestamp',
  'clusterStatus cluster-id',
  'lxcStatus uid',
  'nodeAptVersions Description',
  'nodeCertificates pem',
  'nodeDisks osdid-list',
  // Steward shows the names of these devices instead.
  'nodePci subsystem_device',
  'nodePci subsystem_vendor',
  'nodePci subsystem_vendor_name',
  'nodeStatus idle',
  'nodeStatus.cpuinfo family',
  'nodeStatus.cpuinfo user_hz',
  'nodeStorage format',
  'nodeStorage formats',
  // The list of pools has the name and state, and a leaf is what has no children.
  'nodeZfsPool leaf',
  'nodeZfsPool name',
  'nodeZfsPool state',
  'nodeZfsPool.children leaf',
  'nodeZfsPool.children.children leaf',
  'nodeZfsPool.children.children.children leaf',
  'qemuStatus proxmox-support',
  'qemuStatus uid',
]

function lostIn(from: unknown, to: unknown, path: string, lost: Set<string>): void {
  if (Array.isArray(from)) {
    from.forEach((item, at) => lostIn(item, Array.isArray(to) ? to[at] : undefined, path, lost))
    return
  }
  if (typeof from !== 'object' || from === null || typeof to !== 'object' || to === null) return
  const kept = new Map(Object.entries(to))
  for (const [key, value] of Object.entries(from)) {
    if (!kept.has(key)) lost.add(`${path} ${key}`)
    else lostIn(value, kept.get(key), `${path}.${key}`, lost)
  }
}

describe('all recordings', () => {
  test('no field is lost except for those that Steward does not use', () => {
    const lost = new Set<string>()
    for (const recording of reads()) {
      const call = callOf(recording)
      if (call !== undefined) lostIn(recording.body?.data, dataOf(call, recording), call, lost)
    }
    const paths = [...lost].map((entry) =>
      entry.replace(/lrm_status\.\S+/, 'lrm_status.NODE').replace(/checks\.\w+/, 'checks.NAME'),
    )
    expect([...new Set(paths)].toSorted()).toEqual(notWanted)
  })

  const lists = () =>
    reads()
      .filter((recording) => pathParamsOf('clusterResources', recording) !== null)
      .filter(({ path, body }) => !path.includes('type=bad') && Array.isArray(body?.data))

  test('every guest state is recognized, and no rule crashes on any list', () => {
    let seen = 0
    for (const { name } of lists()) {
      const { clusterState, outcomes } = createReplayObserver().look({
        resources: name,
        series: new RegExp(`^${name}$`),
        node: '',
      })
      seen += clusterState.guests.size
      expect(
        [...clusterState.guests.values()].filter(({ state }) => state === 'other'),
        name,
      ).toEqual([])
      expect(
        outcomes.filter(({ state }) => state === 'crashed'),
        name,
      ).toEqual([])
    }
    expect(seen).toBeGreaterThan(1000)
  })

  const quiet = [
    { prefix: 'cl-healthy-from-pve3', node: 'pve3' },
    { prefix: 'ha-before', node: 'pve5' },
    { prefix: 'ha-add-first-w4', node: 'pve5' },
    { prefix: 'dead-storage-before', node: 'pve9' },
    { prefix: 'perm-auditor-cluster', node: 'pve1', series: /^perm-auditor-(?!privsep)/ },
    { prefix: 'single-cluster', node: 'pve1', series: /^single-/ },
    { prefix: 'io-error-freed-resumed-11s', node: 'pve8' },
  ]
  test.each(quiet)('healthy: $prefix gives no warning', ({ prefix, node, series }) => {
    const { findings } = createReplayObserver().look({
      resources: `${prefix}-resources`,
      series: series ?? new RegExp(`^${prefix}-`),
      node,
    })
    expect(
      confirmedFindings(findings)
        .filter(({ severity }) => severity !== 'notice')
        .map(findingSummary),
    ).toEqual([])
  })

  test('a caller without permissions gets a warning that it sees nothing, not an all-clear', () => {
    for (const prefix of ['reader-privsep', 'perm-nobody-cluster']) {
      const { findings, outcomes } = createReplayObserver().look({
        resources: `${prefix}-resources`,
        series: new RegExp(`^${prefix.replace('-cluster', '')}-(?!after)`),
        node: 'pve1',
      })
      expect(findings.map(findingSummary), prefix).toContain(
        'warning reading-account-sees-nothing steward/reading-account',
      )
      const unchecked = outcomes.filter(({ state }) => state === 'not-checked').length
      expect(unchecked, prefix).toBeGreaterThan(20)
    }
  })
})
