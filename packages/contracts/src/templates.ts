import type { GuestKind } from './cluster.ts'
import type { Said } from './replies/runs.ts'

/** The origin of a template, if its notes or its name show it. */
export type TemplateOrigin = {
  /** The id in the image catalogue; null: not from there. */
  image: string | null
  name: string
  build: string | null
  /** Address or volume. */
  source: string | null
  sum: { algorithm: 'sha256' | 'sha512'; value: string } | null
  /** `guest`: it was a guest before. `words`: guessed from the name or from custom notes. */
  by: 'notes' | 'guest' | 'address' | 'words'
}

export type TemplateClone = {
  vmid: number
  name: string | null
  /**
   * A linked clone needs the template's disk. `unknown`: on LVM-thin both kinds look the same, and neither needs it.
   */
  how: 'linked' | 'full' | 'unknown'
}

export type TemplateRow = {
  id: string
  vmid: number
  name: string | null
  kind: GuestKind
  node: string
  /** null: neither notes nor name show it. */
  origin: TemplateOrigin | null
  /** Unix seconds; null: not known. */
  createdAt: number | null
  storages: string[]
  /** Total size of its disks in bytes. */
  bytes: number | null
  clones: TemplateClone[]
  /** Why its configuration could not be read: values from there are unknown. */
  unread: 'offline' | 'no-right' | 'failed' | null
}

export type TemplatesReply = {
  rows: TemplateRow[]
  /** Number of guests whose configuration was not read yet, and which may be further clones. */
  unreadGuests: number
}

/** The newest image from the vendor, compared with the image of a template. */
export type ImageNews = {
  state: 'newest' | 'outdated' | 'unknown'
  /** The vendor's newest build; null if builds have no names, or the vendor's server could not be read. */
  build: string | null
  /** Unix seconds. */
  askedAt: number
  /** Why the vendor's list could not be read. */
  trouble: Said | null
}

/** The response time of a package mirror, and who measured it: the node, or Steward's own server. */
export type MirrorSpeed = {
  from: 'node' | 'steward'
  ms: number | null
  /** Measured with a small part of a file. A node cannot measure it. */
  bytesPerSec: number | null
  trouble: Said | null
}
