import { join } from 'node:path'

/** The folder of Node's compile cache: tests start hundreds of simulators and servers from the same sources. */
export const compileCache = join(import.meta.dirname, '../../../node_modules/.cache/node')
