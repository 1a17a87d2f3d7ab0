import { emptyClusterState } from '@steward/cluster-state'
import type { FindingRow, GuestRow, Incident, NodeRow } from '@steward/contracts'
import { guestRow, nodeRow } from '@steward/contracts/testing'
import { rules } from '@steward/diagnostics'
import { advanceIncidents, belongsToIncidents } from '../advance-incidents.ts'
import { createNodeSnapshots } from '../node-snapshots.ts'
import { testProblem } from './problem.ts'

const start = Date.UTC(2026, 0, 10, 20) / 1000
const longAgo = start - 86_400

/** Three nodes whose rows and problems a test sets by hand, with the real incidents behind them. */
export function createIncidentScene() {
  let now = start
  const running = (vmid: number, name: string, node: string, more: Partial<GuestRow> = {}) =>
    [String(vmid), guestRow(vmid, { name, node, state: 'running', startedAt: longAgo, ...more })] as const
  let guests = new Map([
    running(101, 'photos', 'ash', { ha: 'started', tags: ['family'] }),
    running(102, 'wiki', 'ash'),
    running(103, 'dns', 'beech'),
    running(104, 'films', 'beech'),
  ])
  const nodes = new Map(['ash', 'beech', 'cedar'].map((name) => [name, nodeRow(name, { startedAt: longAgo })]))
  const findings = new Map<string, FindingRow>()
  const snapshots = createNodeSnapshots()
  const status = {
    findings,
    isReadable: true,
    isShutDown: false,
    fading: new Set<string>(),
    upstream: new Map<string, string[]>(),
  }
  const isFading = (id: string) => status.fading.has(id)
  let incidents: readonly Incident[] = []
  snapshots.observe({ nodes, guests }, now)

  const setGuest = (vmid: number, more: Partial<GuestRow> | null) => {
    const row = guests.get(String(vmid))
    guests = new Map(guests)
    if (row && more) guests.set(row.id, { ...row, ...more })
    else guests.delete(String(vmid))
  }
  const setNode = (name: string, more: Partial<NodeRow>) => nodes.set(name, nodeRow(name, more))
  const guestsOn = (node: string) => [...guests.values()].filter((guest) => guest.node === node)
  function open(id: string, params: FindingRow['params'], more: Partial<FindingRow> = {}) {
    const [, rule = '', kind, subject = ''] = /^(.+?):(\w+)\/(.+)$/.exec(id) ?? []
    const {
      area = 'steward',
      severity = 'critical',
      impact = 'risk',
      fix = '',
    } = rules.find((other) => other.id === rule) ?? {}
    const kinds = ['cluster', 'guest', 'node', 'storage'] as const
    const about = { kind: kinds.find((other) => other === kind) ?? 'steward', id: subject } as const
    findings.set(
      id,
      testProblem(id, {
        rule,
        area,
        severity,
        impact,
        fix,
        params,
        subject: about,
        since: now,
        firstSeenAt: now,
        ...more,
      }),
    )
  }
  const change = (id: string, more: Partial<FindingRow>) =>
    findings.set(id, testProblem(id, { ...findings.get(id), ...more }))
  const resolve = (id: string, more: Partial<FindingRow> = {}) =>
    change(id, { state: 'resolved', resolvedAt: now, ...more })
  return {
    status,
    isFading,
    guests: () => guests,
    now: () => now,
    incidents: () => incidents,
    setIncidents: (next: readonly Incident[]) => (incidents = next),
    setGuest,
    setNode,
    open,
    change,
    resolve,
    start: (vmid: number, more: Partial<GuestRow> = {}) =>
      setGuest(vmid, { state: 'running', unknown: null, startedAt: now, ...more }),
    failNode(node: string) {
      setNode(node, { state: 'offline', unknown: 'node-offline', downSince: now })
      for (const { vmid } of guestsOn(node)) setGuest(vmid, { state: 'unknown', unknown: 'node-offline' })
      open(`node-offline:node/${node}`, { node, context: 'none' }, { severity: 'critical', impact: 'outage' })
    },
    /** The node is back, with its guests stopped, and its journal says why. */
    bootNode(node: string) {
      setNode(node, { startedAt: now })
      for (const { vmid } of guestsOn(node)) setGuest(vmid, { state: 'stopped', unknown: null })
      if (findings.has(`node-offline:node/${node}`)) resolve(`node-offline:node/${node}`)
      open(`node-reset:node/${node}/boot`, { node, bootedAt: now }, { eventAt: now - 60 })
    },
    async pass(seconds: number, afterEachStep?: () => Promise<unknown>): Promise<void> {
      for (const end = now + seconds; now < end; now += 5) {
        if (status.isReadable) snapshots.observe({ nodes, guests }, now)
        incidents = advanceIncidents(incidents, [...findings.values()].filter(belongsToIncidents), {
          ...status,
          isFading,
          now,
          nodes,
          guests,
          quorum: emptyClusterState.quorum,
          snapshotOf: snapshots.snapshotOf,
          failedUpstreamOf: (object) => status.upstream.get(object) ?? [],
        })
        await afterEachStep?.()
      }
    },
  }
}
