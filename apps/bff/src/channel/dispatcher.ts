import { createHash } from 'node:crypto'
import { readFileSync } from 'node:fs'
import { join } from 'node:path'

/** The dispatcher script, exactly as it is installed on each node. Edit its sources in `dispatcher/`. */
export const dispatcherScript = readFileSync(join(import.meta.dirname, 'steward-dispatch.sh'), 'utf8')

/**
 * The dispatcher's checksum. A node that was tested with another checksum counts as outdated.
 */
export const dispatcherDigest = createHash('sha256').update(dispatcherScript).digest('hex')

/** Where the dispatcher is installed on a node. */
export const dispatcherPath = '/usr/local/sbin/steward-dispatch'

/** The dispatcher's exit status when it refuses a command without running anything. */
export const refusedExitStatus = 126
/** The exit statuses when `timeout` kills a command, which may still have done its work. */
export const timeoutExitStatuses: readonly number[] = [124, 137]
