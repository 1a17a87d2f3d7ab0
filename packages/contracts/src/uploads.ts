import type { Said } from './replies/runs.ts'

/**
 * `ready`: waiting for its content. `storing`: PVE has received all of it, and its task moves the file into place.
 * `done`: the file exists and was checked.
 */
export type UploadState = 'ready' | 'sending' | 'storing' | 'done' | 'failed' | 'cancelled'

/** A file that is uploaded to a storage through Steward. */
export type Upload = {
  id: string
  node: string
  storage: string
  /** `STORAGE:CONTENT/NAME`, as PVE lists it afterwards. */
  volid: string
  bytes: number
  /** Bytes that were passed on to PVE so far. */
  sent: number
  state: UploadState
  /** As typed by the user; PVE compares it with the received file before it moves the file into place. */
  sha256: string | null
  upid: string | null
  problem: Said | null
  /** PVE's own words about the problem; untrusted input. */
  words: string | null
}
