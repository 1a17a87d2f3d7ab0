import { spawnSync } from 'node:child_process'
import { join } from 'node:path'

/** The command `steward restore` from the sources, at the path that earlier releases documented. */
const command = [join(import.meta.dirname, '../../cli/src/steward.ts'), 'restore', ...process.argv.slice(2)]
const env = { STEWARD_DATA_DIR: 'data', ...process.env }
process.exitCode = spawnSync(process.execPath, command, { stdio: 'inherit', env }).status ?? 1
