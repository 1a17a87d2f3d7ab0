import { isMissingInput, listOf, topologyOf, type RuleInputs } from '@steward/diagnostics'
import { dependenciesOf, serviceAt, type Dependency, type Topology } from '@steward/verdicts/dependencies'
import type { IncidentFacts } from './facts.ts'
import { idsOf } from './problem-roles.ts'

/** A guest whose DNS server or router is down can also fail by itself, so only its rules may link it to those. */
const failedObjectsOf = ({ kind, id, state, provider, isAssumed }: Dependency): string[] => {
  if (state !== 'failed' || isAssumed) return []
  return kind === 'storage' ? [`storage/${id}`] : kind === 'nas' && provider ? [`guest/${provider.vmid}`] : []
}

/** Looks up the model of dependencies, which is only built if an incident asks. */
export function createUpstreamLookup(inputs: RuleInputs | null): IncidentFacts['failedUpstreamOf'] {
  let known: { topology: Topology; guests: Map<string, Topology['guests'][number]> } | undefined
  return (object) => {
    if (!inputs || isMissingInput(inputs.guests)) return []
    if (!known) {
      const topology = topologyOf(inputs)
      known = { topology, guests: new Map(topology.guests.map((guest) => [`guest/${guest.vmid}`, guest])) }
    }
    const { topology, guests } = known
    const guest = guests.get(object)
    if (guest) return dependenciesOf(guest, topology).flatMap(failedObjectsOf)
    const [name] = idsOf('storage', [object])
    const server = topology.storages.find(({ storage }) => storage === name)?.server
    if (server) return failedObjectsOf(serviceAt('nas', server, topology))
    const failed = listOf(inputs.storages).filter(({ storage, shared, fault }) => storage === name && !shared && fault)
    return failed.map(({ node }) => `node/${node}`)
  }
}
