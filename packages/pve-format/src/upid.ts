/** The parts of a task's id. */
export type Upid = {
  node: string
  pid: number
  /** Start of the process in clock ticks since boot. */
  pstart: number
  /** Unix seconds. */
  starttime: number
  type: string
  /** The subject of the task: a VMID, a storage, a file name; often empty. */
  id: string
  /** `user@realm` or `user@realm!token` */
  user: string
}

// The format of PVE::UPID. `pstart` gets a ninth digit after about 497 days of uptime.
const form =
  /^UPID:([A-Za-z0-9](?:[A-Za-z0-9-]*[A-Za-z0-9])?):([0-9A-Fa-f]{8}):([0-9A-Fa-f]{8,9}):([0-9A-Fa-f]{8}):([^:\s/]+):([^:\s]*):([^:\s]+):$/

/** Parses a task id; null if it is invalid. */
export function parseUpid(text: string): Upid | null {
  const match = form.exec(text)
  if (!match) return null
  const [, node = '', pid = '', pstart = '', starttime = '', type = '', id = '', user = ''] = match
  return {
    node,
    pid: parseInt(pid, 16),
    pstart: parseInt(pstart, 16),
    starttime: parseInt(starttime, 16),
    type,
    id,
    user,
  }
}

/** Builds a task id from its parts, in PVE's format. */
export function printUpid({ node, pid, pstart, starttime, type, id, user }: Upid): string {
  const hex = (value: number): string => value.toString(16).toUpperCase().padStart(8, '0')
  return `UPID:${node}:${hex(pid)}:${hex(pstart)}:${hex(starttime)}:${type}:${id}:${user}:`
}
