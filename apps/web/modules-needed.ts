import { readFileSync } from 'node:fs'
import { basename, dirname, resolve } from 'node:path'

type Statement = { names: string[]; file: string }

/** A file's static imports or re-exports of values from the app's own files. */
function statementsOf(file: string, keyword: 'import' | 'export'): Statement[] {
  const pattern = new RegExp(`^${keyword} \\{([^}]*)\\} from '(\\.[^']+)'`, 'gm')
  return [...readFileSync(file, 'utf8').matchAll(pattern)].map(([, list = '', path = '']) => ({
    names: list
      .split(',')
      .map((name) => name.trim())
      .filter((name) => name !== '' && !name.startsWith('type '))
      .map((name) => name.split(' as ').at(keyword === 'import' ? 0 : -1) ?? name),
    file: resolve(dirname(file), path),
  }))
}

function filesOf({ names, file }: Statement): string[] {
  if (basename(file) !== 'index.ts') return [file]
  return statementsOf(file, 'export').flatMap((statement) =>
    statement.names.some((name) => names.includes(name)) ? [statement.file] : [],
  )
}

/**
 * The modules that these files need. The bundler's own graph cannot say: in it, a file that takes one name from a
 * folder's index.ts imports the whole folder.
 */
export function modulesNeededBy(files: readonly string[]): ReadonlySet<string> {
  const needed = new Set(files)
  for (const module of needed) for (const file of statementsOf(module, 'import').flatMap(filesOf)) needed.add(file)
  return needed
}
