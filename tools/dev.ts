import { join } from 'node:path'
import { createChildProcessGroup } from '../apps/cli/src/demo/child-processes.ts'

/**
 * Runs the development setup: the demo's server on port 8088 with automatic reload, and Vite's dev server in front of
 * it.
 */
const root = join(import.meta.dirname, '..')
const children = createChildProcessGroup()
if (process.env['npm_lifecycle_event'] !== undefined) await import('../apps/cli/src/demo/end-with-parent.ts')

const watched = [
  '--watch-path=apps/bff/src',
  '--watch-path=packages',
  '--watch-preserve-output',
  'tools/demo.ts',
  ...process.argv.slice(2),
]
// Makes the demo exit together with the process that watches its files.
const env = { ...process.env, npm_lifecycle_event: 'dev' }
children.start(process.execPath, watched, { cwd: root, stdio: 'inherit', env })
children.start('pnpm', ['-C', 'apps/web', 'dev'], { cwd: root, stdio: 'inherit' })
