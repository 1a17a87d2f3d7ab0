export type GuestBackup = {
  volid: string
  storage: string
  /** A node with access to the storage. */
  node: string
  /** Unix seconds. */
  takenAt: number
  bytes: number | null
  notes: string
  isProtected: boolean
  isEncrypted: boolean
  /** Result of Proxmox Backup Server: "ok", "failed"; null: not verified. */
  verified: string | null
  /** Only if the guest got another VMID when its node joined: the one under which PVE lists this backup. */
  formerVmid?: number
}

/** Newest first; `unread`: storages that could not be read, `?` for those that the person may not see. */
export type BackupsReply = { rows: GuestBackup[]; unread: string[] }
