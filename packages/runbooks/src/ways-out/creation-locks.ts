/**
 * Locks of guests that were being created when the task was aborted: they are incomplete, so removing the lock is not
 * the solution.
 */
export const creationLocks = new Set(['create', 'clone', 'import', 'restore'])
