import { z } from 'zod'
import { Docker } from './description-docker.ts'
import { nonNegativeNumber, type ReadonlyInferred } from './description-node.ts'

const Package = z.strictObject({
  name: z.string(),
  /** Left out for a package that is not installed yet. */
  from: z.string().exactOptional(),
  to: z.string(),
  security: z.boolean().exactOptional(),
  /** The service or Docker container that stops working when this version is installed. */
  breaks: z.string().exactOptional(),
  /** How it fails. With `http-500`, the service runs and answers with errors. `address` replaces the guest's address. */
  breaksBy: z.enum(['crash', 'http-500', 'address']).exactOptional(),
  /** The services use the old version of this library until the guest's next start. */
  isLoadedLibrary: z.boolean().exactOptional(),
  /** What it breaks works again after the guest's next start. */
  healedByRestart: z.boolean().exactOptional(),
  needsReboot: z.boolean().exactOptional(),
  /** The guest agent forgets its commands and is away for ten seconds, as when its own package is updated. */
  restartsAgent: z.boolean().exactOptional(),
})
export type GuestPackageDescription = ReadonlyInferred<typeof Package>

/** The operating system inside a guest. By default it is an up-to-date Debian 13, or what `ostype` says. */
export const GuestSystem = z.strictObject({
  os: z
    .enum([
      'debian-13',
      'debian-12',
      'ubuntu',
      'rocky',
      'opensuse',
      'alpine',
      'arch',
      'home-assistant',
      'busybox',
      'windows',
    ])
    .exactOptional(),
  /** The waiting updates. */
  packages: z.array(Package).exactOptional(),
  /** Packages that the update would remove, and those that it leaves at their version. */
  removals: z.array(z.string()).exactOptional(),
  held: z.array(z.string()).exactOptional(),
  /** By default ssh and cron. */
  services: z
    .array(
      z.strictObject({
        name: z.string(),
        port: z.int().min(1).max(65_535).exactOptional(),
        failed: z.boolean().exactOptional(),
        /** The last line in the log of a failed service, and the signal that has ended it. */
        error: z.string().exactOptional(),
        signal: z.int().min(1).max(64).exactOptional(),
        loopbackOnly: z.boolean().exactOptional(),
        /** The account that it runs as; by default root. `user` is by default the service's name. */
        uid: z.int().min(1).exactOptional(),
        user: z.string().exactOptional(),
        /** The account is in none of the groups dialout, video and render. */
        lacksGroups: z.boolean().exactOptional(),
      }),
    )
    .exactOptional(),
  /** The shares in its own /etc/fstab. For virtiofs, `source` is a directory mapping. */
  mounts: z
    .array(
      z.strictObject({
        path: z.string(),
        type: z.string(),
        source: z.string(),
        owner: z.int().exactOptional(),
        isMounted: z.boolean().exactOptional(),
      }),
    )
    .exactOptional(),
  /** A VM's kernel has no drivers for the devices that are passed to it. */
  lacksDrivers: z.boolean().exactOptional(),
  /** Docker's containers outside Compose. One without `healthy` has no health check. */
  containers: z
    .array(
      z.strictObject({ name: z.string(), image: z.string().exactOptional(), healthy: z.boolean().exactOptional() }),
    )
    .exactOptional(),
  /** Its Compose projects. Without these and `containers`, Docker is not installed. */
  docker: Docker.exactOptional(),
  /** Gateways, DNS servers and hosts on the internet that do not answer this guest. */
  silentHosts: z.array(z.string()).exactOptional(),
  /** The DNS servers that it uses, whatever PVE's settings say. */
  nameservers: z.array(z.string()).exactOptional(),
  /** The share of a VM's used memory that is only cache; 0.4 by default. */
  cacheShare: z.number().min(0).max(1).exactOptional(),
  /** Neither services nor ports nor containers can be read. */
  recordsNothing: z.boolean().exactOptional(),
  refresh: z.enum(['works', 'fails', 'repository-changed', 'interrupted']).exactOptional(),
  /** Another process holds the package manager's lock. */
  locked: z.boolean().exactOptional(),
  installFails: z.boolean().exactOptional(),
  /** By default 20. */
  installSeconds: nonNegativeNumber.exactOptional(),
  /** An earlier update waits for a reboot. */
  needsReboot: z.boolean().exactOptional(),
})
export type GuestSystemDescription = ReadonlyInferred<typeof GuestSystem>
