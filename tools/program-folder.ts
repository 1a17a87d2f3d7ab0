import { chmodSync, cpSync, globSync, mkdirSync, realpathSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import './bundle.ts'
import { normalizeModes } from './packaging/file-modes.ts'
import { copyNodeRuntime } from './packaging/node-runtime.ts'

/**
 * Builds a directory that runs on any Linux: the bundle with SQLite, and optionally its own Node. The Debian package,
 * the archive and the container image are built from it. `node tools/program-folder.ts FOLDER` writes one without Node.
 */
const root = join(import.meta.dirname, '..')

/** `node` is a directory with `bin/node` and `LICENSE` to include. */
type Options = { node?: string; architectures?: readonly string[] }

export function writeProgramDirectory(to: string, { node, architectures = [process.arch] }: Options = {}): void {
  cpSync(join(root, 'dist/steward'), to, { recursive: true, filter: (path) => !path.endsWith('.made-of') })
  copySqlite(join(to, 'node_modules/better-sqlite3'), architectures)
  if (node !== undefined) copyNode(node, to)
  chmodSync(join(to, 'steward.mjs'), 0o755)
  normalizeModes(to)
}

function copyNode(from: string, to: string) {
  copyNodeRuntime(from, to)
  writeFileSync(join(to, 'steward'), command)
  chmodSync(join(to, 'steward'), 0o755)
}

const command = `#!/bin/sh
folder=$(dirname "$(readlink -f "$0")")
exec "$folder/node" "$folder/steward.mjs" "$@"
`

/** Copies the SQLite module without its sources, and without the binaries for other platforms. */
function copySqlite(to: string, architectures: readonly string[]) {
  const from = realpathSync(join(root, 'node_modules/better-sqlite3'))
  const wanted = [
    'package.json',
    'LICENSE',
    'lib/**/*.js',
    ...architectures.map((name) => `prebuilds/linux-${name}.node`),
  ]
  for (const name of globSync(wanted, { cwd: from })) {
    mkdirSync(dirname(join(to, name)), { recursive: true })
    cpSync(join(from, name), join(to, name))
    chmodSync(join(to, name), 0o644)
  }
}

if (import.meta.main) {
  const [, , folder] = process.argv
  if (folder === undefined) throw new Error('Specify the output directory.')
  writeProgramDirectory(folder)
}
