import { execFile } from 'node:child_process'
import { join } from 'node:path'
import { promisify } from 'node:util'

const root = join(import.meta.dirname, '../../..')
let built: Promise<unknown> | undefined

/** The path of a program in the bundle, which is built if needed. It starts in a third of the time that its sources take. */
export async function bundledProgram(name: 'server' | 'steward'): Promise<string> {
  await (built ??= promisify(execFile)(process.execPath, [join(root, 'tools/bundle.ts'), '--quick']))
  return join(root, `dist/steward/lib/${name}.js`)
}
