import { probeCertificate, PveError, type PveApi } from '@steward/pve-client'
import { listPassthroughDevices, compareKernels, parseNodeInterface } from '@steward/pve-format'
import { PveUnreachable, type GuestNow, type NodeReader, type ServiceNow } from '@steward/runbooks'
import { isAllowedAddress } from '../../../runtime/allowed-addresses.ts'
import { guestsByBridge } from '../../../pve/lookups/bridge-guests.ts'
import { toEngineError } from '../execute/errors.ts'
import { canNodeConnect, readAddresses, readClockOffset, readUpdates } from './cluster-reads.ts'
import { guestStatusReader, nullIfNotOnNode } from './guest/guest-status.ts'
import { readNodeReferences } from './guest/node-references.ts'
import type { StartReads } from './guest/start-reads.ts'
import { readLastLogLine } from './last-log-line.ts'
import {
  readGuestsConfiguredElsewhere,
  readGuestsConfiguredOn,
  readNodeLiveness,
  readClusterPartition,
} from './offline-nodes.ts'
import { nullIfForbidden, type ReaderContext } from './reader-context.ts'
import { savedSettingsReads } from './saved-settings.ts'
import type { ShellReads } from './shell-reads.ts'
import { readActiveTasks } from './tasks.ts'

type Sources = { onGuest: (guest: GuestNow) => void; shell: ShellReads; starts: StartReads }

export function nodeReader(context: ReaderContext, { onGuest, shell, starts }: Sources): NodeReader {
  const { api, clock, clusterState, fetchData } = context
  return {
    ...guestsOfNode(context, onGuest),
    ...networkReads(context),
    ...addressReads(context),
    ...savedSettingsReads(context),
    bridges: starts.bridges,
    pciDevices: starts.pciDevices,
    hasMapping: starts.hasMapping,
    version: async (node) => (await fetchData('nodeVersion', { node })).version ?? null,
    liveness: async (node) =>
      readNodeLiveness(api(), node, clusterState().quorum.views, context.cluster.record?.endpoints),
    uptime: (node) => readUptime(api(), node),
    clockOffset: async (node) => readClockOffset(api(), node, clock),
    devices: async (node) => readDevices(api(), node),
    partition: async (node) => readClusterPartition(api(), node),
    references: async (node) => readNodeReferences(api(), node),
    activeTasks: async (node) => readActiveTasks(api(), node),
    service: (node, service) => readService(api(), { node, service }),
    lastLogLine: (node, service) => readLastLogLine({ api: api(), shell, node, service }),
    runCommand: shell,
    updates: async (node) => readUpdates(api(), node),
    rebootNeeded: async (node) => compareKernels(await fetchData('nodeAptVersions', { node })).rebootNeeded,
  }
}

const guestsOfNode = (
  context: ReaderContext,
  onGuest: Sources['onGuest'],
): Pick<NodeReader, 'guests' | 'configuredGuests' | 'configuredElsewhere' | 'leftoverGuests'> => {
  const { api, clusterView, clusterState } = context
  const seenOn = (node: string) =>
    [...clusterState().guests.values()].filter(
      (row) => row.node === node && clusterView().view.access.row.guests(row) !== null,
    )
  return {
    async guests(node) {
      const readAt = guestStatusReader(context, onGuest)
      const guests = await Promise.all(
        seenOn(node).map((row) => readAt({ kind: row.kind, node, vmid: row.vmid }).catch(nullIfNotOnNode)),
      )
      return guests.filter((guest) => guest !== null)
    },
    configuredGuests: async (node) => readGuestsConfiguredOn(api(), clusterView(), node),
    configuredElsewhere: async (node) => readGuestsConfiguredElsewhere(api(), clusterView(), node),
    leftoverGuests: async (node) => seenOn(node).map((row) => row.name ?? row.id),
  }
}

const networkReads = ({
  api,
  clusterView,
  clusterState,
}: ReaderContext): Pick<NodeReader, 'network' | 'addresses' | 'reaches'> => ({
  async network(node) {
    const { data, changes } = await api().call('nodeNetwork', { node })
    return {
      interfaces: data.map(parseNodeInterface),
      changes: changes ?? null,
      address: clusterState().nodes.get(node)?.address ?? null,
      guests: Object.fromEntries(
        Object.entries(guestsByBridge(clusterView(), node)).map(([bridge, guests]) => [
          bridge,
          guests.map(({ id, name }) => name ?? id),
        ]),
      ),
    }
  },
  addresses: async (node) => readAddresses(api(), node),
  reaches: async (node, address, service) => canNodeConnect(api(), node, { address, service }),
})

function addressReads({ cluster }: ReaderContext): Pick<NodeReader, 'endpoints' | 'answersAt'> {
  const endpointsOf = (node: string) =>
    cluster.record?.endpoints.filter((endpoint) => (endpoint.node ?? node) === node) ?? []
  return {
    endpoints: async (node) => endpointsOf(node).map(({ host }) => host),
    async answersAt(node, host) {
      for (const { port, fingerprint } of endpointsOf(node)) {
        const seen = await probeCertificate({ host, port, isAllowedAddress }).catch(() => null)
        if (seen?.fingerprint === fingerprint) return true
      }
      return false
    },
  }
}

async function readDevices(api: PveApi, node: string) {
  const list = async <Row>(read: Promise<{ data: Row }>) => (await read.catch(nullIfForbidden))?.data
  const [usb, pci, usbMappings, pciMappings] = await Promise.all([
    list(api.call('nodeUsb', { node })),
    list(api.call('nodePci', { node })),
    list(api.call('usbMappings', {})),
    list(api.call('pciMappings', {})),
  ])
  return listPassthroughDevices({ usb, pci, usbMappings, pciMappings })
}

/** A node's uptime; null if the node, or the connection to it, does not respond. */
async function readUptime(api: PveApi, node: string): Promise<number | null> {
  try {
    return (await api.call('nodeStatus', { node }, { timeoutMs: 8000 })).data.uptime ?? null
  } catch (error) {
    const trouble = toEngineError(error)
    if (trouble instanceof PveUnreachable) return null
    throw trouble
  }
}

/** Reads the state of a service. The call itself depends on services that may be down. */
async function readService(api: PveApi, { node, service }: { node: string; service: string }): Promise<ServiceNow> {
  try {
    // The list of all services takes a busy node many seconds.
    const { data } = await api.call('nodeServiceState', { node, service }, { timeoutMs: 15_000 })
    return data.state === 'running' ? 'running' : 'stopped'
  } catch (error) {
    if (error instanceof PveError && error.kind === 'unauthorized') throw toEngineError(error)
    return 'unknown'
  }
}
