import type { GuestKind } from './cluster.ts'

/** Guests of a node by their bridge. */
export type BridgeGuests = Record<string, { id: string; name: string | null }[]>

/** The possible actions for a guest whose node does not answer. */
export type LostGuest = {
  id: string
  vmid: number
  name: string | null
  kind: GuestKind
  template: boolean
  /** It was running when its node failed, or, if that is not known, starts at boot; null: neither is known. */
  ran: boolean | null
  /** Its HA state, if HA manages it. */
  ha: string | null
  /** Nodes with access to all its disks, the one with the most free memory first. */
  targets: {
    node: string
    /** Age of the replica; null: the disks themselves are available. */ replica: { syncedAt: number | null } | null
  }[]
  /** Disks that only the lost node has. null: the guest's disks are not known. */
  local: string[] | null
  backup: {
    node: string
    storage: string
    takenAt: number
    /** Only for a backup from before a join changed the VMID: its volume, which the present VMID does not find. */
    archive?: string
  } | null
}

export type NodeLoss = {
  /** `answers`: the cluster has lost it, but it is on. `reinstalled`: another installation answers at its address. */
  life: 'online' | 'answers' | 'silent' | 'reinstalled'
  /** The service without which its API does not work, if that is why it is lost. */
  stopped?: 'pve-cluster' | 'pvedaemon'
  /** Since when Steward has seen it missing. */
  since: number | null
  /** Whether guests can be moved or started at all; null if not known. */
  quorate: boolean | null
  /** Online nodes, the one with the most free memory first. */
  alive: string[]
  guests: LostGuest[]
  /** Storages with backups that could not be listed. */
  unread: string[]
}
