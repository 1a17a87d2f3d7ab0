import { diagnoseGuest, startGuest, when } from '@steward/causes/repairs'
import type { PageCheck } from '@steward/contracts'
import {
  dependenciesOf,
  failedResolverOf,
  type Dependency,
  type Topology,
  type TopologyGuest,
} from '@steward/verdicts/dependencies'
import { defineRule } from '../../engine/define-rule.ts'
import { evidenceFrom } from '../../engine/evidence.ts'
import { guestParams, guestsDownFor, guestSubject } from '../../helpers/guests.ts'
import { listOf, topologyInputs, topologyOf } from '../../helpers/topology.ts'

/** The failed guest that explains this kind of failure. A page that answers has a route and a name. */
function causeOf(
  { status, failure }: PageCheck,
  guest: TopologyGuest | undefined,
  topology: Topology,
  resolvers: readonly string[],
): Dependency | undefined {
  if (failure === 'name-not-found') return failedResolverOf(resolvers, guest, topology)
  const isSilent = status === null && failure !== 'refused' && failure !== 'tls'
  return (guest ? dependenciesOf(guest, topology) : []).find(
    ({ kind, state }) => state === 'failed' && (kind === 'nas' || (kind === 'gateway' && isSilent)),
  )
}

/** A guest may be off on purpose. It only becomes a problem once the pages that depend on it fail. */
export const guestDependencyDown = defineRule({
  id: 'guest-dependency-down',
  area: 'network',
  severity: 'warning',
  causedBy: ['guest-network', 'guest-autostart'],
  needs: ['guests'],
  wants: [...topologyInputs, 'resolvers', 'tilePages'],
  atOnce: true,
  onlyInTests: 'a user has to confirm the web pages first',
  impact: 'outage',
  fix: 'check-start',
  repairs: [when(({ values }) => values['state'] === 'stopped', startGuest), diagnoseGuest],
  check(inputs) {
    const pages = [
      ...guestsDownFor('web-page', inputs.guests).map(({ vmid, pageCheck }) => ({
        vmid,
        check: pageCheck,
        problem: `guest-page-down:guest/${vmid}`,
      })),
      ...listOf(inputs.tilePages)
        .filter(({ check, isOff }) => check.state === 'down' && !isOff)
        .map(({ tile, check }) => ({ vmid: null, check, problem: `board-page-down:steward/boards/${tile}` })),
    ]
    if (pages.length === 0) return []
    const topology = topologyOf(inputs)
    const explained = pages.flatMap(({ vmid, check, problem }) => {
      const guest = topology.guests.find((other) => other.vmid === vmid)
      const found = check && causeOf(check, guest, topology, listOf(inputs.resolvers))
      return found?.provider ? { ...found, provider: found.provider.vmid, problem } : []
    })
    return [...Map.groupBy(explained, ({ provider }) => provider)].flatMap(([vmid, all]) => {
      const [guest, first] = [inputs.guests.value.find((row) => row.vmid === vmid), all[0]]
      if (!guest || !first) return []
      return {
        subject: guestSubject(guest),
        params: { ...guestParams(guest), state: guest.state, ...(first.kind !== 'dns' && { context: first.kind }) },
        evidence: [evidenceFrom(inputs.guests, 'state', guest.rawState)],
        includes: [...all.map(({ problem }) => problem), `guest-down-unexpectedly:guest/${vmid}`],
      }
    })
  },
})
