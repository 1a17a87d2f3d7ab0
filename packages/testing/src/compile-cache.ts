import { join } from 'node:path'

/** The directory of Node's compile cache. Tests start hundreds of simulators and servers from the same sources. */
export const compileCacheDirectory = join(import.meta.dirname, '../../../node_modules/.cache/node')
