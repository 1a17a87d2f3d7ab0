import type { NodeReport } from './report.ts'

/** What a node needs after its boot disk has failed. It is stored, so fields may only be added. */
export type SavedSettings = {
  node: string
  /** Changes when PVE is installed again. */
  installation: string
  savedAt: number
  /** PVE's release, such as `9.2.11`. */
  version: string
  /** null on a node without a cluster. */
  clusterName: string | null
  /** Files from the node's report, and with SSH access some more. */
  files: NodeReport['files']
  /** PVE's digests of the guests' files that still have redacted lines, by path. They tell a true value from an old one. */
  digests?: Readonly<Record<string, string>>
  outputs: NodeReport['outputs']
  /** PVE's replies by `savedReplyKey`, so that the readers of a live node also work on them. */
  replies: Readonly<Record<string, unknown>>
  /** The files, commands and calls that could not be read. */
  unread: readonly string[]
  /**
   * Set if the report did not arrive. Guests' files and /etc/hosts then come from single calls; other files and all
   * outputs are those of the last report, if there was one.
   */
  withoutReport?: { lastAt: number | null }
  guests: readonly SavedGuest[]
  /** The guest that Steward itself ran in. */
  ownVmid: number | null
}

export type SavedGuest = {
  vmid: number
  kind: 'qemu' | 'lxc'
  name: string
  wasRunning: boolean
  /** Newest first, without damaged ones and those of former guests. One that only its task has shown is `STORAGE:`. */
  backups: readonly { volid: string; takenAt: number }[]
}

/** Volumes that a guest's configuration still names after a rebuild. `isWhollyLost`: it has no other, and no backup. */
export type LostDisks = { vmid: number; name: string; volumes: readonly string[]; isWhollyLost: boolean }

export const guestConfigPath = ({ kind, vmid }: Pick<SavedGuest, 'kind' | 'vmid'>): string =>
  `/etc/pve/${kind === 'qemu' ? 'qemu-server' : 'lxc'}/${vmid}.conf`

/** A call with its arguments, such as `/nodes/{node}/network?node=pve`. */
export function savedReplyKey(path: string, args: object = {}): string {
  const pairs = Object.entries(args).map(([name, value]) => `${name}=${String(value)}`)
  return pairs.length === 0 ? path : `${path}?${pairs.toSorted().join('&')}`
}
