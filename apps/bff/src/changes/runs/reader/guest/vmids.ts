import { PveError } from '@steward/pve-client'
import { ReadRefused, type ClusterReader, type GuestReader } from '@steward/runbooks'
import { readVmidReferences, type ReferenceSources } from './vmid-references.ts'
import { afresh, type ReferenceCache } from '../read-cache.ts'

export type VmidReads = Pick<ClusterReader, 'freeVmids' | 'vmidRange' | 'vmidReferences'> & Pick<GuestReader, 'ownerOf'>
type Deps = ReferenceSources & {
  isInBatch?: boolean
  referenceCache?: ReferenceCache | undefined
  /** VMIDs that active runs will use. */
  promised: () => Promise<ReadonlySet<string>>
}

/** PVE's default range, if the datacenter's options have none (pve-manager: PVE/API2/Cluster.pm, nextid). */
const usual = { lower: 100, upper: 1_000_000 }

/** Finds VMIDs for new guests. */
export function vmidReads(deps: Deps): VmidReads {
  const { api, clusterView, promised, referenceCache = (_, read) => read() } = deps
  const readReferences = (vmids?: readonly number[]) => referenceCache(vmids, () => readVmidReferences(deps, vmids))
  const clusterState = () => clusterView().poller.clusterState()

  /** PVE lists a guest that the user may see at once, and its name some seconds later. */
  async function nameOfNewGuest(vmid: number) {
    const row = (await api().call('clusterResources', { type: 'vm' })).data.find((resource) => resource.vmid === vmid)
    return row ? (row.name ?? String(vmid)) : null
  }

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
    const { data } = await api().call('clusterResources', { type: 'vm' }, afresh)
    return new Set(data.flatMap(({ vmid }) => (vmid === undefined ? [] : [String(vmid)])))
  }

  const nextVmid = async () => Number((await api().call('clusterNextId', {})).data)

  return {
    vmidRange,
    vmidReferences: async (vmids, options) =>
      options?.unlessInBatch && deps.isInBatch ? { found: [], isComplete: true } : readReferences(vmids),
    async freeVmids(count, first, options) {
      // This takes longest, so it comes before the readings that another run can outdate.
      const referenced = new Set((await readReferences()).found.map(({ vmid }) => vmid))
      // The order matters: a run that ends in between has created its guests.
      const taken = await promised()
      const [made, begun] = await Promise.all([guestsNow(), first ?? nextVmid()])
      const { guests } = clusterState()
      const isInUse = (vmid: number) => [guests, taken, made].some((known) => known.has(String(vmid)))
      const rowFrom = (start: number) => Array.from({ length: count }, (_, at) => start + at)
      if (first !== undefined && options?.isChosen && !rowFrom(first).some(isInUse)) return rowFrom(first)
      const isTaken = (vmid: number) => isInUse(vmid) || referenced.has(vmid)
      let from = begun
      for (let vmid = from; vmid < from + count; vmid += 1) if (isTaken(vmid)) from = vmid + 1
      const found = rowFrom(from)
      if (first !== undefined || (count === 1 && from === begun)) return found
      const { lower, upper } = (await vmidRange()) ?? usual
      if (from + count <= upper) return found
      // There are not enough consecutive free VMIDs, so single free ones are used.
      const left = Array.from({ length: upper - lower }, (_, at) => lower + at).filter((vmid) => !isTaken(vmid))
      if (left.length >= count) return left.slice(0, count)
      throw new ReadRefused(`unable to get any free VMID in range [${lower}, ${upper}]`)
    },
    async ownerOf(vmid, options) {
      const row = clusterState().guests.get(String(vmid))
      const polled = row && { name: clusterView().view.access.row.guests(row) === null ? null : (row.name ?? row.id) }
      if (polled && !options?.fresh) return polled
      try {
        await api().call('clusterNextId', { vmid })
        return null
      } catch (error) {
        if (polled) return polled
        // PVE knows all guests of the cluster, including those created since the last reading.
        if (
          error instanceof PveError &&
          /already exists/.test(`${error.message} ${JSON.stringify(error.fields ?? {})}`)
        )
          return { name: await nameOfNewGuest(vmid) }
        throw error
      }
    },
  }
}

/** The VMID that a run would choose now; null if none is left. */
export async function proposeVmid(deps: Deps): Promise<number | null> {
  try {
    return (await vmidReads(deps).freeVmids(1))[0] ?? null
  } catch (error) {
    if (error instanceof ReadRefused) return null
    throw error
  }
}
