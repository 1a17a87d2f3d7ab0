import { createHash } from 'node:crypto'
import { readFileSync } from 'node:fs'
import { join } from 'node:path'

/** The forced command, exactly as it is installed on each node. */
export const dispatcherText = readFileSync(join(import.meta.dirname, 'steward-dispatch.sh'), 'utf8')

/** Changes with every change of the script: a node with another digest must be proven again. */
export const dispatcherDigest = createHash('sha256').update(dispatcherText).digest('hex')

/** Its path on a node. */
export const dispatcherPath = '/usr/local/sbin/steward-dispatch'

/** The exit status of a refusal: nothing was run. */
export const refusedStatus = 126
/** `timeout` ended the command, which may have done its work. */
export const timedOutStatuses: readonly number[] = [124, 137]
