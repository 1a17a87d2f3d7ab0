import type { Context, Knowledge, KnownStorage, Values } from './context.ts'
import { valueOf } from './repairs/index.ts'
import { disksOf } from './settings.ts'

const contains = (outer: string, inner: string): boolean => `${inner}/`.startsWith(`${outer}/`)

/** For `refine`: adds `storage`, from a captured `path`, ZFS dataset or thin `pool`. */
export function withStorage({ values, storages = [] }: Context): Values {
  const place = String(values['path'] ?? values['pool'] ?? '')
  const [closest] = storages
    .filter(({ location }) => location !== null && contains(location, place))
    .toSorted((a, b) => String(b.location).length - String(a.location).length)
  const storage = values['storage'] ?? closest?.storage ?? /^\/mnt\/pve\/([\w.-]+)/.exec(place)?.[1]
  return storage === undefined ? {} : { storage }
}

export const storageOf = (context: Context): KnownStorage | undefined =>
  context.storages?.find(({ storage }) => storage === valueOf(context, 'storage'))

/** For `isGone`. */
export const isStorageAvailable = (context: Context): boolean => storageOf(context)?.state === 'available'

export const isFull = (storage: KnownStorage | undefined): boolean => (storage?.usedPercent ?? 0) >= 99

/** For `refine` of a vague line: applies if a storage of the guest's disks fits, unless the line names a storage. */
export const withGuestStorage =
  (fits: (storage: KnownStorage) => boolean) =>
  (context: Context): Values | null => {
    if (context.values['storage'] !== undefined) return {}
    const found = storagesOfGuest(context).find(fits)
    return found ? { storage: found.storage } : null
  }

const storagesOfGuest = (known: Knowledge): KnownStorage[] =>
  (known.storages ?? []).filter(({ storage }) => disksOf(known).some((disk) => disk.storage === storage))
