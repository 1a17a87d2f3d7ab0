import { globSync, readFileSync } from 'node:fs'
import { join } from 'node:path'

const read = (name: string): [file: string, text: string][] =>
  globSync('*.sh', { cwd: join(import.meta.dirname, name) })
    .toSorted()
    .map((file) => [file, readFileSync(join(import.meta.dirname, name, file), 'utf8').replaceAll(/^ *#:.*\n/gm, '')])

/**
 * The source files of each script, in the order of their names. The bundler replaces this module with its value.
 *
 * Nodes are compared with the joined script by checksum, so any change to it, even to a comment, marks every installed
 * dispatcher as outdated. Lines that start with `#:` are therefore omitted.
 */
export const shellFiles = { dispatcher: read('dispatcher'), 'guest-script': read('guest-script') }
