import type { GuestLocation, PveReader } from '../pve-reader.ts'

function cached<Args extends unknown[], Result>(read: (...args: Args) => Promise<Result>): typeof read {
  const results = new Map<string, Promise<Result>>()
  return (...args) => {
    const key = JSON.stringify(args)
    const result = results.get(key) ?? read(...args)
    results.set(key, result)
    return result
  }
}

/** For a single `read`: the new guests of a document ask the same about their template and its node. */
export const cachedReader = ({ guest, storage, cluster, ...others }: PveReader): PveReader => ({
  ...others,
  get: cached(others.get),
  backup: { ...others.backup, guests: cached(() => others.backup.guests()) },
  guest: {
    ...guest,
    find: cached((vmid: number) => guest.find(vmid)),
    config: cached((location: GuestLocation) => guest.config(location)),
  },
  storage: { ...storage, on: cached((...args: Parameters<PveReader['storage']['on']>) => storage.on(...args)) },
  cluster: {
    ...cluster,
    vmidRange: cached(() => cluster.vmidRange()),
    usedAddresses: cached(() => cluster.usedAddresses()),
  },
})
