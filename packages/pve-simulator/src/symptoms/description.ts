import { z } from 'zod'
import { nonNegativeNumber, type ReadonlyInferred } from '../world/description-node.ts'

/** What the system on a VM's disk needs in order to boot. Its disk must also be in the boot order. */
const BootNeeds = z.strictObject({
  firmware: z.enum(['seabios', 'ovmf']).exactOptional(),
  /** The boot loader is not signed, so Secure Boot refuses it. */
  unsigned: z.boolean().exactOptional(),
  /** The system has drivers only for these: `ide`, `sata`, `virtio`, or values of `scsihw`. */
  controllers: z.array(z.string()).exactOptional(),
  /** An ISO image that comes before the disk in the boot order waits at its menu. */
  installer: z.boolean().exactOptional(),
  /** Damage inside, which no setting repairs. */
  damaged: z.enum(['initramfs', 'fstab']).exactOptional(),
})

/** A time in which a guest asks for more than usual. */
const Episode = z.strictObject({
  resource: z.enum(['disk', 'memory', 'cpu']),
  /** Bytes written per second, bytes of memory, or cores. The guest gets as much as its configuration allows. */
  demand: z.number().positive(),
  /** Seconds since it began. */
  age: nonNegativeNumber,
  /** Seconds; without it, the episode goes on. */
  duration: nonNegativeNumber.exactOptional(),
})
export type EpisodeDescription = ReadonlyInferred<typeof Episode>

/** Faults of a guest that PVE reports as running. */
export const GuestFaults = z.strictObject({
  /** DHCP does not answer, so the guest has no IPv4 address, or one in 169.254.0.0/16. */
  lease: z.enum(['none', 'link-local']).exactOptional(),
  /** The port of `net0` is on no bridge, as after a restart of the node's network. */
  loosePort: z.boolean().exactOptional(),
  /** A VPN has a route to the guest's own subnet, and drops its packets. */
  vpnRoute: z.boolean().exactOptional(),
  /** The kernel has killed this service. It runs again after a start with `needs` bytes of memory. */
  outOfMemory: z.strictObject({ service: z.string(), needs: z.number().positive() }).exactOptional(),
  boot: BootNeeds.exactOptional(),
  /** The VM does not report its memory, as without a system or in Windows without VirtIO drivers. */
  noBalloonDriver: z.boolean().exactOptional(),
  episodes: z.array(Episode).exactOptional(),
})
export type GuestFaults = ReadonlyInferred<typeof GuestFaults>
