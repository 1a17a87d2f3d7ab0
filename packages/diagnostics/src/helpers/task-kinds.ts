/** Console tasks run while a window is open, and end with an error when it is closed. */
const consoles = new Set(['vncproxy', 'vncshell', 'termproxy', 'spiceproxy', 'spiceshell'])
export const isConsoleTask = (type: string) => consoles.has(type)

/** Whether a task's exit message shows that a user or a service restart interrupted it (docs/dev/pve-behaviour.md §4.3). */
export const wasTaskInterrupted = (exit: string | null) =>
  /received interrupt|interrupted by signal|unexpected status|(?<!migration )aborted/i.test(exit ?? '')

export const isGuestTask = (type: string, subject: string) => /^\d+$/.test(subject) && /^(qm|vz|ha|pct)/.test(type)

const shutdowns = new Set(['qmshutdown', 'qmreboot', 'vzshutdown', 'vzreboot'])
const starts = new Set(['qmstart', 'vzstart'])
export const isStartTask = (type: string) => starts.has(type)
const ends = new Set(['qmstop', 'vzstop', 'qmreset', 'qmsuspend', 'vzsuspend', 'qmresume', 'vzresume'])
/** Whether a task type changes the power state of one guest. */
export const isPowerTask = (type: string) => isStartTask(type) || isShutdownTask(type) || ends.has(type)

export const isShutdownTask = (type: string) => shutdowns.has(type)

/**
 * The locks that a backup takes. The snapshot locks only apply to containers (pve-container: src/PVE/VZDump/LXC.pm).
 */
const ofBackups = new Set(['backup', 'snapshot', 'snapshot-delete'])

/**
 * Whether a running task could hold a guest's lock. Candidates are the guest's own tasks, a clone (listed under its
 * source) or migration on any node, and a job for many guests, which names none of them. Except for cluster-wide bulk
 * actions, tasks work on the guests of their own node (docs/dev/pve-behaviour.md §5.1). A console locks nothing.
 */
export function taskMayLockGuest(
  task: { type: string; subject: string; node: string },
  guest: { id: string; node: string; lock: string | null },
): boolean {
  if (isConsoleTask(task.type)) return false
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
