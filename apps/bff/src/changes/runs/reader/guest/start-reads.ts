import { PveError } from '@steward/pve-client'
import { parseProperty, parseNodeInterface } from '@steward/pve-format'
import type { GuestReader, NodeReader, StorageReader } from '@steward/runbooks'
import { isLargeBatchChild, nullIfCallFails, type ReaderContext } from '../reader-context.ts'
import { readVnets } from '../vnets.ts'
import { readLxcValues, readNextStartConfig } from './guest-config.ts'

/** The conditions for a guest's start; each is null if PVE does not report it. */
export type StartReads = Pick<GuestReader, 'atNextStart' | 'lxcValues' | 'runningBeside'> &
  Pick<NodeReader, 'bridges' | 'pciDevices' | 'hasMapping'> &
  Pick<StorageReader, 'findVolume'>

const answersWithinMs = 5000
/** PVE stops examining an image after this time, and then answers as if the image were missing. */
const surelyLookedMs = 3000

const isMissing = (reason: string, volid: string): boolean =>
  // What is said about the storage says nothing about the volume.
  (!/^(?:unable to activate )?storage /.test(reason) &&
    /no format$|does not exist|Failed to find logical volume|No such file or directory/.test(reason.trim())) ||
  // PVE 8 gives no other reason, also for directories without a size.
  (/^volume_size_info on .* failed$/.test(reason.trim()) && !/subvol/.test(volid))

export function startReads(context: ReaderContext): StartReads {
  const { api, clusterView, clock, may } = context
  const isInLargeBatch = isLargeBatchChild(context)
  return {
    lxcValues: async (guest, key) => readLxcValues(api(), guest, key),
    atNextStart: async (guest) => (isInLargeBatch ? null : readNextStartConfig(api(), guest)),
    async bridges(node) {
      if (isInLargeBatch) return null
      // PVE leaves out bridges that the user may neither see nor use.
      const seesAll = ['SDN.Audit', 'SDN.Use'].some((right) => may('/sdn/zones/localnetwork', right))
      const known = clusterView().poller.gathered().inputs.nodeNetwork.read.get(node)?.value
      const answer = seesAll
        ? await api().call('nodeNetwork', { node }, { timeoutMs: answersWithinMs }).catch(nullIfCallFails)
        : known && { data: known.interfaces, changes: known.changes }
      // Pending changes are listed as if they were in use.
      if (!answer || answer.changes) return null
      const vnets = await readVnets(node, { api, clusterView, may }, answersWithinMs).catch(nullIfCallFails)
      return { all: [...answer.data.map(parseNodeInterface), ...(vnets ?? [])], isFresh: seesAll }
    },
    async pciDevices(node) {
      const all = { node, 'pci-class-blacklist': '' }
      const answer = await api().call('nodePci', all, { timeoutMs: answersWithinMs }).catch(nullIfCallFails)
      // Every machine has PCI devices, so an empty list means that they could not be read.
      return answer?.data.length ? answer.data : null
    },
    async hasMapping(node, { kind, mapping }) {
      // PVE leaves out mappings that the user may neither see nor use (pve-manager: PVE/API2/Cluster/Mapping/PCI.pm).
      if (!['Mapping.Audit', 'Mapping.Use'].some((right) => may(`/mapping/${kind}/${mapping}`, right))) return null
      const answer = await api()
        .call(`${kind}Mappings`, { 'check-node': node }, { timeoutMs: answersWithinMs })
        .catch(nullIfCallFails)
      if (!answer) return null
      const { map = [], checks = [], errors = [] } = answer.data.find(({ id }) => id === mapping) ?? {}
      const isMapped = map.some((entry) => parseProperty(entry).options['node'] === node)
      return isMapped && [...checks, ...errors].every(({ severity }) => severity !== 'error')
    },
    async findVolume({ node, storage, volid }) {
      const askedMs = clock.monotonic()
      try {
        await api().call('storageVolume', { node, storage, volume: volid }, { timeoutMs: answersWithinMs })
        return 'there'
      } catch (error) {
        nullIfCallFails(error)
        if (error instanceof PveError && error.kind === 'forbidden') return 'hidden'
        const isSure =
          error instanceof PveError && error.kind === 'failed' && clock.monotonic() - askedMs < surelyLookedMs
        if (!isSure) return null
        if (error.reason.includes(`storage '${storage}' does not exist`)) return 'no-storage'
        if (/^storage '[^']+' is (?:disabled|not available on node)/.test(error.reason)) return 'disabled'
        return isMissing(error.reason, volid) ? 'missing' : null
      }
    },
    async runningBeside({ node, vmid }) {
      const { poller, view } = clusterView()
      return [...poller.clusterState().guests.values()].flatMap((row) => {
        const config = poller.gathered().inputs.guestConfigs.read.get(row.id)
        if (row.vmid === vmid || row.node !== node || row.state !== 'running' || !config) return []
        const name = view.access.row.guests(row)?.name ?? row.id
        return [{ name, values: config.value.values }]
      })
    },
  }
}
