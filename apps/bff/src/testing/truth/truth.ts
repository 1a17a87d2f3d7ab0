/** The simulator's `GET /truth`. A `fault` of null means that the object works. */
export type Truth = {
  guests: {
    vmid: number
    name: string
    node: string
    fault: string | null
    startedAt: number
    disks: number
    snapshots: string[]
  }[]
  nodes: { name: string; fault: string | null; startedAt: number }[]
  storages: { name: string; fault: string | null }[]
  backups: { volid: string; vmid: number; damaged: boolean }[]
  undeliveredJobs: string[]
}

/** Something that is wrong now, and how long it may stay so. `text` identifies it from one observation to the next. */
export type Mismatch = { text: string; toleratedSec: number }
