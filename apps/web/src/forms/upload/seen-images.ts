import type { Inside } from '@steward/runbooks/forms'

/** PVE does not report a disk's firmware. The browser that uploaded the image remembers it while its tab is open. */
const keyOf = (cluster: string, volid: string) => `inside ${cluster} ${volid}`

export const rememberInside = (cluster: string, volid: string, inside: Inside): void =>
  sessionStorage.setItem(keyOf(cluster, volid), JSON.stringify(inside))

export const recallInside = (cluster: string, volid: string): Inside | null =>
  JSON.parse(sessionStorage.getItem(keyOf(cluster, volid)) ?? 'null')
