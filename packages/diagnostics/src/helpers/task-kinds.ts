/** Consoles: they run while a window is open, and end with an error when it is closed. */
const consoles = new Set(['vncproxy', 'vncshell', 'termproxy', 'spiceproxy', 'spiceshell'])
export const isConsole = (type: string) => consoles.has(type)

/** Final messages of tasks that were ended by a person, or by the restart of a service (docs/pve-behaviour.md §4.3). */
export const wasStopped = (exit: string | null) =>
  /received interrupt|interrupted by signal|unexpected status|aborted/i.test(exit ?? '')

export const isOfGuest = (type: string, subject: string) => /^\d+$/.test(subject) && /^(qm|vz|ha|pct)/.test(type)

const shutdowns = new Set(['qmshutdown', 'qmreboot', 'vzshutdown', 'vzreboot'])
const starts = new Set(['qmstart', 'vzstart'])
export const isStart = (type: string) => starts.has(type)
const ends = new Set(['qmstop', 'vzstop', 'qmreset', 'qmsuspend', 'vzsuspend', 'qmresume', 'vzresume'])
/** Actions of a person or PVE that change the run state of one guest. */
export const isPower = (type: string) => isStart(type) || isShutdown(type) || ends.has(type)

export const isShutdown = (type: string) => shutdowns.has(type)

/**
 * The locks of a backup: the latter two only for containers, of which it takes snapshots (pve-container:
 * src/PVE/VZDump/LXC.pm).
 */
const ofBackups = new Set(['backup', 'snapshot', 'snapshot-delete'])

/**
 * Whether a running task may lock a guest: the guest's own tasks; a clone (listed under its source) and a migration,
 * wherever they run; and a job for many guests, which names none of them. All of these except cluster-wide bulk actions
 * work on the guests of their own node (docs/pve-behaviour.md §5.1). A console locks nothing.
 */
export function mayLock(
  task: { type: string; subject: string; node: string },
  guest: { id: string; node: string; lock: string | null },
): boolean {
  if (isConsole(task.type)) return false
  if (task.subject === guest.id) return true
  if (guest.lock === 'clone' && task.type.endsWith('clone')) return true
  if (guest.lock === 'migrate' && task.type.endsWith('migrate')) return true
  if (task.subject !== '') return false
  if (task.type.startsWith('bulk-')) return true
  if (task.node !== guest.node) return false
  return task.type === 'vzdump'
    ? ofBackups.has(guest.lock ?? '')
    : /^(startall|stopall|suspendall|migrateall)/.test(task.type)
}
