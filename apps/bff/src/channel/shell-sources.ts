import { globSync, readFileSync } from 'node:fs'
import { join } from 'node:path'

/** The bundle has copies of these directories beside its modules. */
export const shellSourceDirectories = ['dispatcher', 'guest-script'] as const

/**
 * Joins the source files of a script in the order of their names.
 *
 * Nodes are compared with the result by checksum, so any change to it, even to a comment, marks every installed
 * dispatcher as outdated. Lines that start with `#:` are therefore omitted.
 */
export function joinShellSources(name: (typeof shellSourceDirectories)[number], without?: RegExp): string {
  const directory = join(import.meta.dirname, name)
  const files = globSync('*.sh', { cwd: directory }).filter((file) => !without?.test(file))
  if (files.length === 0) throw new Error(`${directory} has no shell scripts`)
  return files
    .toSorted()
    .map((file) => readFileSync(join(directory, file), 'utf8').replaceAll(/^ *#:.*\n/gm, ''))
    .join('')
}
