import type { FirewallConfig, FirewallGuest, FirewallNode } from '@steward/verdicts/firewall'

/** `webPage`: the confirmed page of a running guest. */
export type FirewallHosts = {
  nodes: readonly (FirewallNode & { isOnline: boolean })[]
  guests: readonly (FirewallGuest & { webPage: string | null })[]
}

/** How Steward and its user connect. An address is null if it is not known, which includes loopback addresses. */
export type ClientAccess = {
  /** Steward's connections to nodes. */
  routes: readonly { node: string; source: string | null; target: string | null }[]
  /** The address of the request; `local` if it comes from Steward's own host. */
  browser: string | null
  /** Steward's own port, and the reverse proxies in front of it. One on Steward's own host is `local`. */
  port: number
  proxies: readonly (string | null)[]
}

export type FirewallReader = {
  /** The nodes and guests that the user may see, from the last poll. */
  hosts(): Promise<FirewallHosts>
  /** The nodes on which a running guest has, or may have, a disk on this storage. Hidden guests count too. */
  nodesUsing(storage: string): Promise<readonly string[]>
  access(): Promise<ClientAccess>
  /** The address of a host name; null if it has none. */
  resolve(host: string): Promise<string | null>
  /** A scope's configuration from the last poll. */
  polled(scope: string): Promise<FirewallConfig | null>
  /** Polls a scope now, so that problems are current and a change has an earlier version. */
  track(scope: string): Promise<void>
  /** The nodes that accept a new connection from Steward. Open connections survive a new rule, and prove nothing. */
  connectableNodes(): Promise<readonly string[]>
}
