import { join } from 'node:path'

/** The bundle has all of its files in one folder; from the sources, each program has its place. */
const isBundle = import.meta.filename.endsWith('.js')
const fileOf = (source: string, inBundle: string) => join(import.meta.dirname, isBundle ? inBundle : source)

/** The files that this command starts as processes of their own. */
export const programs = {
  server: fileOf('../../bff/src/main.ts', 'server.js'),
  simulator: fileOf('../../../packages/pve-simulator/src/main.ts', 'simulator.js'),
  endWithParent: fileOf('demo/end-with-parent.ts', 'end-with-parent.js'),
  dispatcher: fileOf('../../bff/src/changes/channel/steward-dispatch.sh', 'steward-dispatch.sh'),
}
