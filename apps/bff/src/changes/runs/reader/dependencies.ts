import { forecastNetworkFaults, type RuleInputs } from '@steward/diagnostics'
import type { SafetyReader } from '@steward/runbooks'
import { dependentsOf, guestServices, type Topology } from '@steward/verdicts/dependencies'
import { visibleTopology } from '../../../health/symptoms/context.ts'
import type { ReaderView } from './reader-context.ts'

/** The plans of a batch share one. */
const topologies = new WeakMap<RuleInputs, { access: object; topology: Topology }>()

export function topologyIn(view: ReaderView): Topology | null {
  const [inputs, { access }] = [view.diagnosis.inputs?.(), view.view]
  if (!inputs) return null
  const known = topologies.get(inputs)
  const topology = known?.access === access ? known.topology : visibleTopology(inputs, view)
  topologies.set(inputs, { access, topology })
  return topology
}

export const dependencyReads = (view: () => ReaderView): Pick<SafetyReader, 'networkForecast' | 'dependents'> => ({
  networkForecast(guest) {
    const topology = topologyIn(view())
    return topology ? forecastNetworkFaults(guest, topology) : []
  },
  dependents(vmid) {
    const topology = topologyIn(view())
    const provider = topology?.guests.find((guest) => guest.vmid === vmid)
    if (!topology || provider?.state !== 'ok') return []
    return guestServices.flatMap((service) => {
      // An assumption is not worth revealing that a hidden guest exists.
      const all = dependentsOf(vmid, service, topology).filter(({ guest, isAssumed }) => !(guest.isHidden && isAssumed))
      const visible = all.flatMap(({ guest }) => (guest.isHidden ? [] : guest))
      const [names, vmids] = [visible.map(({ name }) => name), visible.map((guest) => guest.vmid)]
      const isCertain = all.every(({ isAssumed }) => !isAssumed)
      return all.length > 0 ? { service, name: provider.name, names, vmids, isCertain } : []
    })
  },
})
