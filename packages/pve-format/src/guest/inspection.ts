import type { GuestAttachments } from './attachment-reports.ts'

type FailedService = {
  name: string
  exitStatus: number | null
  signal: number | null
  log: string[]
  /** For a service of a Compose project. `logLine` is the most relevant line of `log`. */
  compose?: { project: string; service: string; state: 'restarting' | 'unhealthy' | 'exited'; logLine: string | null }
}

/** What the read-only script has seen inside a guest. All text is untrusted, and null means "not checked". */
export type GuestInspection = {
  /** Without loopback. `mac` is in upper case, and addresses have their prefix length. */
  interfaces: { name: string; mac: string | null; isUp: boolean; addresses: string[] }[] | null
  /** The default routes. `answers`: the gateway has replied to ARP or neighbour discovery. */
  gateways: { address: string | null; device: string; answers: boolean | null }[] | null
  /**
   * For systemd-resolved, its upstream servers. `answers`: it has replied to a query, even with an error. `device`:
   * where its route leads.
   */
  nameservers: { address: string; answers: boolean | null; device?: string | undefined }[] | null
  /** TCP sockets. `0.0.0.0` and `::` stand for all addresses. */
  listeners: { address: string; port: number }[] | null
  /** Services that have failed or keep restarting, each with its own last error. `signal` is a number: 4 is SIGILL. */
  failedServices: FailedService[] | null
  /** Local, writable file systems. */
  fileSystems: { mount: string; totalBytes: number; freeBytes: number; freeInodes: number | null }[] | null
  memory: { totalBytes: number; availableBytes: number } | null
  cloudInit: { state: 'absent' | 'disabled' | 'running' | 'done' | 'failed'; errors: string[] } | null
  attachments: GuestAttachments | null
  /** Only if the user has asked for this test. */
  internet: { target: string; result: 'connected' | 'name-not-found' | 'unreachable' } | null
}
