import { PveError, type PveApi } from '@steward/pve-client'

/** The errors of `activate_storage` and its plugins (pve-storage: src/PVE/Storage.pm, src/PVE/Storage/). */
const activationErrors = [
  /storage '[^']+' is not online/,
  /(could not|unable to) activate storage/,
  /activating LV '[^']+' failed|no such (logical volume|volume group)|Volume group "[^"]+" not found/,
  /zfs error: cannot import|pool I\/O is currently suspended/,
  /mount error|error fetching datastores|Cannot find datastore|rados_connect failed/,
]

export const isStorageError = (text: string): boolean => activationErrors.some((pattern) => pattern.test(text))

/**
 * Makes PVE open one storage, and returns its reason if it cannot. The status call gives no reason, and would wait for
 * every storage of the node (docs/dev/pve-behaviour.md §8.2). Errors that say nothing about the storage are thrown.
 */
export async function probeStorage(
  api: PveApi,
  { node, storage }: { node: string; storage: string },
  options: { signal?: AbortSignal } = {},
): Promise<string | null> {
  try {
    await api.call('storageContent', { node, storage, content: 'none' }, options)
    return null
  } catch (error) {
    if (error instanceof PveError && isStorageError(error.reason)) return error.reason.replaceAll(/\s+/g, ' ').trim()
    throw error
  }
}
