import type { NodeInterface, NodeReport, PassthroughDevice, PciRow, SavedSettings } from '@steward/pve-format'
import type { NodeReach } from '@steward/verdicts'
import type { PveService, ShellCommand } from '../channel/commands.ts'
import type { ConfiguredGuest, GuestNow } from './guest.ts'
import type { LiveTask } from './task.ts'

export type NodeNow = NodeReach & {
  name: string
  memoryFree: number | null
  cpus: number | null
  version: string | null
  maintenance: boolean
}

/** A node as it is read. `hvm`: whether it can run VMs with KVM, null if unknown. Stored readings may lack it. */
export type NodeWithKvm = NodeNow & { hvm: boolean | null; memoryMax?: number | null }

/** A newer package by the node's package lists; `from`: null when it is not installed yet. */
export type UpdateNow = { name: string; from: string | null; to: string }

/** An address from the node's network configuration. `changes`: DHCP assigns it. */
export type AddressNow = { address: string; prefix: number; on: string; gateway: boolean; changes: boolean }

/**
 * A node's interfaces, including pending changes. `changes`: PVE's own diff, null when nothing is pending; `address`:
 * the one that the node is reached at; `guests`: names by bridge, without guests that the user may not see.
 */
export type NetworkNow = {
  interfaces: readonly NodeInterface[]
  changes: string | null
  address: string | null
  guests: Readonly<Record<string, readonly string[]>>
}

/** The state of a service. `unknown`: the node cannot tell, for example while one of its API services is down. */
export type ServiceNow = 'running' | 'stopped' | 'unknown'

/**
 * Whether a node shows signs of life. `answers`: the cluster has lost it, but it responds to Steward. `silent` proves
 * nothing. `reinstalled`: another installation of PVE responds at its address.
 */
export type NodeLiveness = 'online' | 'answers' | 'silent' | 'reinstalled'

/** The whole output of a command on a node: untrusted input. `digest`: SHA-256 of the raw bytes. */
export type CommandOutput = { node: string; status: number | null; output: string; digest: string }

export type NodeList = { id: string; nodes: readonly string[] }

/** Entries of the cluster's lists that name a node; `nodes` as PVE stores them, in HA groups with their priority. */
export type NodeReferences = {
  /** Replication jobs that target the node, and those of its guests. */
  replications: readonly string[]
  storages: readonly NodeList[]
  backups: readonly string[]
  /** Backup jobs that write to a storage which only this node has. */
  orphans: readonly string[]
  /** The HA resources on the node. */
  services: readonly string[]
  rules: readonly NodeList[]
  groups: readonly NodeList[]
}

/** The cluster as one of its nodes reports it. */
export type ClusterPartition = {
  quorate: boolean
  members: readonly { node: string; votes: number }[]
  online: readonly string[]
  ha: readonly { sid: string; node: string }[]
}

export type NodeReader = {
  /** PVE's release, e.g. "9.2.1". */
  version(node: string): Promise<string | null>
  liveness(node: string): Promise<NodeLiveness>
  /** Seconds since the node was started; null when it does not answer. */
  uptime(node: string): Promise<number | null>
  /** By how many seconds the node's clock is ahead of Steward's. */
  clockOffset(node: string): Promise<number>
  /** Devices and mappings that a VM can use and the user may see. */
  devices(node: string): Promise<readonly PassthroughDevice[]>
  /** The cluster as the node sees it; null while it does not answer. */
  partition(node: string): Promise<ClusterPartition | null>
  references(node: string): Promise<NodeReferences>

  /** Running tasks of everybody whose tasks the user may see. */
  activeTasks(node: string): Promise<readonly LiveTask[]>
  service(node: string, service: string): Promise<ServiceNow>
  /** The last error in a service's journal, or else its last line; null when it cannot be read. */
  lastLogLine(node: string, service: PveService): Promise<string | null>
  /** Runs a read-only command over SSH, on that node or on the first that answers; null without SSH access. */
  runCommand(command: ShellCommand, node?: string): Promise<CommandOutput | null>

  /** The available updates, according to the package lists that the node fetched last. */
  updates(node: string): Promise<readonly UpdateNow[]>
  /** Whether a newer kernel than the running one is installed; null when PVE does not say enough. */
  rebootNeeded(node: string): Promise<boolean | null>
  /**
   * The last saved settings of that installation. Without one: those of the former installation, or the last ones while
   * the node is offline. null if there are none, or if the user is no administrator.
   */
  savedSettings(node: string, installation?: string): Promise<SavedSettings | null>
  /**
   * Reads the node's report now, which takes some seconds. Refused while one of its storages hangs. `maxAgeSec` lets the
   * plans that a form requests while its user types share one report. With `or-earlier`, the last one is reused for a
   * while after a timeout: only its guests' files are current then.
   */
  report(node: string, options?: { maxAgeSec: number } | 'or-earlier'): Promise<NodeReport & { isEarlier?: true }>

  network(node: string): Promise<NetworkNow>
  /** The hosts at which Steward calls this node, or a node that it cannot name. */
  endpoints(node: string): Promise<readonly string[]>
  /** Whether Steward finds the node's pinned certificate at this address. */
  answersAt(node: string, address: string): Promise<boolean>
  /** A node's IPv4 and IPv6 addresses, the one with the gateway first. */
  addresses(node: string): Promise<readonly AddressNow[]>
  /**
   * Interfaces that include the bridges for guests; null when they cannot be read, or changes are pending. `isFresh` is
   * false for a user to whom PVE does not show them all: then they are the ones that Steward read last.
   */
  bridges(node: string): Promise<{ all: readonly NodeInterface[]; isFresh: boolean } | null>
  /** All PCI devices of a node; null if the user may not list them. */
  pciDevices(node: string): Promise<readonly PciRow[] | null>
  /** Whether the node has the device or directory of a resource mapping; null if the user may not see it. */
  hasMapping(node: string, wanted: { kind: 'pci' | 'usb' | 'dir'; mapping: string }): Promise<boolean | null>
  /** Whether the node can connect to a service at an address; null when it may not be asked to try. */
  reaches(node: string, address: string, service: 'pve' | 'ssh'): Promise<boolean | null>

  /** A node's guests, without those that the user may not see. */
  guests(node: string): Promise<readonly GuestNow[]>
  /** Guests whose configuration is in the node's directory of /etc/pve, without those that the user may not see. */
  configuredGuests(node: string): Promise<readonly ConfiguredGuest[]>
  /** Guests whose configuration is in the directory of any other node. */
  configuredElsewhere(node: string): Promise<readonly ConfiguredGuest[]>
  /** Names of guests whose configuration is below a node's name, even if no such node is a member. */
  leftoverGuests(node: string): Promise<readonly string[]>
}
