import { PveError } from '@steward/pve-client'
import { ReadRefused, type ClusterReader, type GuestReader } from '@steward/runbooks'
import { readVmidReferences, type ReferenceSources } from './vmid-references.ts'
import { afresh, type ReferenceCache } from '../read-cache.ts'

export type VmidReads = Pick<ClusterReader, 'freeVmids' | 'vmidRange' | 'vmidRefusal' | 'vmidReferences'> &
  Pick<GuestReader, 'ownerOf'>
type Deps = ReferenceSources & {
  isInBatch?: boolean
  referenceCache?: ReferenceCache | undefined
  /** VMIDs that active runs will use. */
  promised: () => Promise<ReadonlySet<string>>
}

/** PVE's default range, if the datacenter's options have none (pve-manager: PVE/API2/Cluster.pm, nextid). */
const usual = { lower: 100, upper: 1_000_000 }

/** PVE's words for a VMID that a guest has, up to 9.2 and since. */
const inUse = /already (?:exists|in use)/
/** PVE's words for a free VMID that the option `next-id` forbids (pve-guest-common: src/PVE/GuestID.pm). */
const forbidden = /guest ID \d+ (?:was used before|is [^"]* of the next-id range)/

const wordsOf = (error: unknown): string =>
  error instanceof PveError ? `${error.message} ${JSON.stringify(error.fields ?? {})}` : ''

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

  const readRules = async () => (await api().call('clusterOptions', {})).data['next-id']

  async function vmidRange() {
    const set = await readRules()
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

  async function vmidRefusal(vmid: number): Promise<string | null> {
    try {
      await api().call('clusterNextId', { vmid })
      return null
    } catch (error) {
      if (inUse.test(wordsOf(error))) return null
      const [words] = forbidden.exec(wordsOf(error)) ?? []
      if (words === undefined) throw error
      return words
    }
  }

  /** No call lists the VMIDs that were used before, so PVE is asked about each. */
  async function skipUsedBefore(
    start: number,
    count: number,
    isTaken: (vmid: number) => boolean,
    upper: number,
  ): Promise<number[]> {
    const found: number[] = []
    for (let vmid = start; vmid < upper && found.length < count; vmid += 1)
      if (!isTaken(vmid) && (await vmidRefusal(vmid)) === null) found.push(vmid)
    return found
  }

  return {
    vmidRange,
    vmidRefusal,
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
      const { lower = usual.lower, upper = usual.upper, ...rules } = (await readRules()) ?? {}
      const isOnlyOnce = rules.unique === 1 && rules.enforce === 1
      if (!isOnlyOnce && from + count <= upper) return found
      // There are not enough consecutive free VMIDs, so single free ones are used.
      const left = isOnlyOnce
        ? await skipUsedBefore(begun, count, isTaken, upper)
        : Array.from({ length: upper - lower }, (_, at) => lower + at).filter((vmid) => !isTaken(vmid))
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
        // PVE looks for a guest first, so this refusal proves that there is none.
        if (forbidden.test(wordsOf(error))) return null
        if (polled) return polled
        // PVE knows all guests of the cluster, including those created since the last reading.
        if (inUse.test(wordsOf(error))) return { name: await nameOfNewGuest(vmid) }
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
