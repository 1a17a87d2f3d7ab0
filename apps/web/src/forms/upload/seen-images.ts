import type { DiskImageDetails } from '@steward/runbooks/forms'

/** PVE does not report a disk's firmware. The browser that uploaded the image remembers it while its tab is open. */
const keyOf = (cluster: string, volid: string) => `inside ${cluster} ${volid}`

export const rememberImageContents = (cluster: string, volid: string, inside: DiskImageDetails): void =>
  sessionStorage.setItem(keyOf(cluster, volid), JSON.stringify(inside))

export const recallImageContents = (cluster: string, volid: string): DiskImageDetails | null =>
  JSON.parse(sessionStorage.getItem(keyOf(cluster, volid)) ?? 'null')
