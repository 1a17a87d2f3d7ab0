import { join } from 'node:path'

/** The bundle keeps all programs in one directory, whereas in the sources each is in its own package. */
const isBundle = import.meta.filename.endsWith('.js')
const fileOf = (source: string, inBundle: string) => join(import.meta.dirname, isBundle ? inBundle : source)

/** The paths of the programs that the CLI starts as separate processes. */
export const programPaths = {
  server: fileOf('../../bff/src/main.ts', 'server.js'),
  simulator: fileOf('../../../packages/pve-simulator/src/main.ts', 'simulator.js'),
  endWithParent: fileOf('demo/end-with-parent.ts', 'end-with-parent.js'),
}
