import { PveError, type PveApi } from '@steward/pve-client'
import { ReadRefused, type ClusterReader, type GuestReader } from '@steward/runbooks'
import type { ReaderView } from '../reader-context.ts'

export type VmidReads = Pick<ClusterReader, 'freeVmids' | 'vmidRange'> & Pick<GuestReader, 'ownerOf'>
type Deps = {
  api: () => PveApi
  clusterView: () => ReaderView
  /** VMIDs that active runs will use. */
  promised: () => Promise<ReadonlySet<string>>
}

/** PVE's default range, if the datacenter's options have none (pve-manager: PVE/API2/Cluster.pm, nextid). */
const usual = { lower: 100, upper: 1_000_000 }

/** Finds VMIDs for new guests. */
export function vmidReads({ api, clusterView, promised }: Deps): VmidReads {
  const clusterState = () => clusterView().poller.clusterState()

  async function vmidRange() {
    const { data } = await api().call('clusterOptions', {})
    const set = data['next-id']
    return set ? { lower: set.lower ?? usual.lower, upper: set.upper ?? usual.upper } : null
  }

  /**
   * Reads the VMIDs in use again. A guest that has just been created is missing from the last poll, and its run no
   * longer locks the VMID.
   */
  async function guestsNow(): Promise<Set<string>> {
    const { data } = await api().call('clusterResources', { type: 'vm' })
    return new Set(data.flatMap(({ vmid }) => (vmid === undefined ? [] : [String(vmid)])))
  }

  return {
    vmidRange,
    async freeVmids(count, first) {
      // The order matters: a run that ends in between has created its guests.
      const taken = await promised()
      const made = await guestsNow()
      const { guests } = clusterState()
      const isTaken = (vmid: number) => [guests, taken, made].some((known) => known.has(String(vmid)))
      let from = first ?? Number((await api().call('clusterNextId', {})).data)
      const begun = from
      for (let vmid = from; vmid < from + count; vmid += 1) if (isTaken(vmid)) from = vmid + 1
      const found = Array.from({ length: count }, (_, at) => from + at)
      if (first !== undefined || (count === 1 && from === begun)) return found
      const { lower, upper } = (await vmidRange()) ?? usual
      if (from + count <= upper) return found
      // There are not enough consecutive free VMIDs, so single free ones are used.
      const left = Array.from({ length: upper - lower }, (_, at) => lower + at).filter((vmid) => !isTaken(vmid))
      if (left.length >= count) return left.slice(0, count)
      throw new ReadRefused(`unable to get any free VMID in range [${lower}, ${upper}]`)
    },
    async ownerOf(vmid) {
      const row = clusterState().guests.get(String(vmid))
      if (row) return { name: clusterView().view.access.row.guests(row) === null ? null : (row.name ?? row.id) }
      try {
        await api().call('clusterNextId', { vmid })
        return null
      } catch (error) {
        // PVE knows all guests of the cluster, including those created since the last reading.
        if (
          error instanceof PveError &&
          /already exists/.test(`${error.message} ${JSON.stringify(error.fields ?? {})}`)
        )
          return { name: null }
        throw error
      }
    },
  }
}
