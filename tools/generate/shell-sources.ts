import { globSync, readFileSync } from 'node:fs'
import { join } from 'node:path'

/**
 * Joins the source files of the dispatcher, or of the script that it embeds, in the order of their names.
 *
 * Nodes are compared with the result by checksum, so any change to it, even to a comment, marks every installed
 * dispatcher as outdated. Lines that start with `#:` are therefore omitted, and no "generated" banner is added.
 */
export const joinShellSources = (directory: string, without?: RegExp): string =>
  globSync('*.sh', { cwd: directory })
    .filter((name) => !without?.test(name))
    .toSorted()
    .map((name) => readFileSync(join(directory, name), 'utf8').replaceAll(/^ *#:.*\n/gm, ''))
    .join('')
