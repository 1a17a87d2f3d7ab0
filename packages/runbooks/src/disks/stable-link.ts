import { findDevice, type DiskLayout, type PhysicalDisk } from '@steward/verdicts/disks'

/**
 * A disk's link in /dev/disk/by-id, which stays right however long a command waits for its user. PVE lists any one of
 * several links, not always the same, so the one with the serial number at its end is preferred.
 */
export function stableLinkOf({ disks, links }: DiskLayout, { id, byId, serial }: PhysicalDisk): string | null {
  const known = [...Object.keys(links).toSorted(), byId?.replace(`${serial}_1`, () => `${serial}`) ?? ''].filter(
    (link) => {
      const device = /^\/dev\/disk\/by-id\/[!-~]+$/.test(link) ? findDevice(disks, link, links) : null
      return device?.disk === id && device.partition === null
    },
  )
  return known.find((link) => link.endsWith(`${serial}`)) ?? known[0] ?? null
}
