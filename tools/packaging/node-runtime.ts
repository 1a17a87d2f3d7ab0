import { execFileSync } from 'node:child_process'
import { cpSync, existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'

/**
 * Node needs libatomic, which a minimal Debian lacks. The package does not depend on it, because it must also
 * install where there is no internet.
 */
const nodeCommand = `#!/bin/sh
runtime=$(dirname "$(readlink -f "$0")")/runtime
export LD_LIBRARY_PATH="\${LD_LIBRARY_PATH:+$LD_LIBRARY_PATH:}$runtime"
exec "$runtime/node" "$@"
`

const libatomicNotice = `runtime/libatomic.so.1 is part of GCC, and is copied unchanged from the system that built this package.
Copyright Free Software Foundation, Inc. Licence: GPL-3.0-or-later WITH GCC-exception-3.1.
Terms: https://www.gnu.org/licenses/gcc-exception-3.1.html
Source: https://gcc.gnu.org/releases.html
`
const gpl = '/usr/share/common-licenses/GPL-3'

/** The directory of the Node that runs this file. */
export const runningNode = join(process.execPath, '../..')

/** Some installations of Node come without its licence. */
const nodeNotice = `runtime/node is Node.js ${process.version}. Licence: https://github.com/nodejs/node/blob/${process.version}/LICENSE\n`

/** Adds the command `node` to a program directory. `from` is a directory with `bin/node`. */
export function copyNodeRuntime(from: string, to: string): void {
  const node = join(from, 'bin/node')
  mkdirSync(join(to, 'lib'), { recursive: true })
  cpSync(node, join(to, 'runtime/node'), { dereference: true })
  const licence = join(from, 'LICENSE')
  writeFileSync(join(to, 'lib/licence-node.txt'), existsSync(licence) ? readFileSync(licence) : nodeNotice)
  cpSync(findLibatomic(node), join(to, 'runtime/libatomic.so.1'), { dereference: true })
  const terms = existsSync(gpl) ? `\n${readFileSync(gpl, 'utf8')}` : ''
  writeFileSync(join(to, 'lib/licence-libatomic.txt'), libatomicNotice + terms)
  writeFileSync(join(to, 'node'), nodeCommand, { mode: 0o755 })
}

function findLibatomic(node: string): string {
  const libraries = execFileSync('ldd', [node], { encoding: 'utf8' })
  // A distribution's build would not start on a computer without the same libraries.
  if (/lib(?:node|uv|ssl|icu)/.test(libraries))
    throw new Error(`${node} needs libraries of this system, so it cannot be packaged. Add --official-node.`)
  const path = /libatomic\.so\.1 => (\/.*) \(/.exec(libraries)?.[1]
  if (path === undefined) throw new Error('libatomic.so.1 was not found. On Debian: sudo apt install libatomic1')
  return path
}
