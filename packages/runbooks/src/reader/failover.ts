import type { GuestKind } from '@steward/contracts'
import type { ConfigValues, NodeInterface } from '@steward/pve-format'

/** null: not known. */
export type FailoverNode = {
  name: string
  online: boolean
  maintenance: boolean
  cpus: number | null
  memoryFree: number | null
  /** The other nodes keep their quorum if this one fails. */
  isQuorateWithout: boolean | null
  /** The available storages. */
  storages: readonly { storage: string; shared: boolean; kind: string | null }[] | null
  interfaces: readonly NodeInterface[] | null
}

/** null: not known. */
export type FailoverGuest = {
  vmid: number
  kind: GuestKind
  name: string
  node: string
  isRunning: boolean | null
  /** The bytes that it would need on another node. */
  memory: number
  config: ConfigValues | null
}

export type FailoverFacts = {
  nodes: readonly FailoverNode[]
  guests: readonly FailoverGuest[]
  /** The IDs of the replication jobs that have succeeded at least once, and of those whose last run failed. */
  syncedJobs: readonly string[]
  failingJobs: readonly string[]
}
