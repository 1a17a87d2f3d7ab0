import type { RunCheck } from '@steward/contracts'
import { canonicalNetwork, rangeContains } from '@steward/pve-format'
import {
  adminPorts,
  entriesOf,
  evaluateConnection,
  familyOf,
  ruleId,
  type FirewallModel,
  type Verdict,
} from '@steward/verdicts/firewall'
import { cephDaemonPorts, cephMonitorPorts, clientPorts, type RequiredConnection } from './required-connections.ts'
import { offering } from '../../define-runbook.ts'

export type Cut = { connection: RequiredConnection; verdict: Verdict }

/** The nodes' network that has this address, or else the address itself. */
export function networkAround({ nodes }: Pick<FirewallModel, 'nodes'>, address: string): string {
  const own = nodes.flatMap(({ interfaces }) => interfaces).find(({ cidr }) => rangeContains(cidr, address))
  return (own && canonicalNetwork(own.cidr)) ?? address
}

function serviceOf({ purpose, port, isCeph, isReply }: RequiredConnection): Record<string, string> {
  const sport = [...cephMonitorPorts, cephDaemonPorts.join(':')].join()
  if (isReply) return { proto: 'tcp', sport, dport: clientPorts.join(':') }
  return isCeph ? { macro: 'Ceph' } : { proto: 'tcp', dport: purpose === 'storage' ? String(port) : adminPorts }
}

/** The rule to add before a change, so that the first of these connections and those like it get through. */
export function offerRule(before: FirewallModel, cuts: readonly Cut[]): Pick<RunCheck, 'instead'> {
  const [first] = cuts
  if (!first) return {}
  const {
    connection,
    verdict: { by, direction },
  } = first
  const isIn = direction === 'in'
  const isFilter = by.kind !== 'rule' && by.kind !== 'policy' && by.kind !== 'management'
  const former = evaluateConnection(before, connection).by
  // No rule lifts a filter, and it makes no sense to offer the rule that the change takes away.
  if (isFilter || (by.kind === 'policy' && former.kind === 'rule')) return {}
  const isStorage = connection.purpose === 'storage'
  const peers = cuts.flatMap(({ connection: { from, to, isCeph, port }, verdict }) => {
    const { address } = isIn ? from : to
    const isAlike = verdict.direction === direction && (connection.isCeph ? isCeph : port === connection.port)
    if (!isAlike || address === null) return []
    return [isStorage && !isCeph ? address : networkAround(before, address)]
  })
  const [peer] = peers
  if (peer === undefined) return {}
  const own = (isIn ? connection.to : connection.from).scope
  const scope = by.kind === 'rule' ? (by.via ?? by).scope : own?.startsWith('guest/') ? own : 'datacenter'
  const [top] = entriesOf(before.configs[scope] ?? null, 'rules')
  const input = {
    scope,
    type: direction,
    action: 'ACCEPT',
    ...serviceOf(connection),
    [isIn ? 'source' : 'dest']: [...new Set(peers)].filter((other) => familyOf(other) === familyOf(peer)).join(),
    ...(by.kind === 'rule' && top && { above: ruleId(top, 0) }),
  }
  return { ...offering('firewall'), instead: { runbook: 'firewall-rule-create', input } }
}
