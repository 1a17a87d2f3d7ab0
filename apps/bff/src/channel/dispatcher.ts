import { createHash } from 'node:crypto'
import { currentVersions } from './command-versions.ts'
import { wholeGuestScript } from './guest-scripts.ts'
import { joinShellSources } from './shell-sources.ts'

const versionLines = Object.entries(currentVersions).map(([name, version]) => `${name} ${version}\n`)

/** The dispatcher script, exactly as it is installed on each node. Its sources are in `dispatcher/`. */
export const dispatcherScript = joinShellSources('dispatcher')
  .replace('#> command versions\n', () => versionLines.join(''))
  .replace('#> guest script\n', () => wholeGuestScript)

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
