import { readFileSync } from 'node:fs'
import { dirname, join, relative, resolve } from 'node:path'
import { parseSync, type ESTree, type VisitorObject } from 'vite'
import { idsOfFolder } from './lint-feature-ids.ts'

const root = dirname(import.meta.dirname)
const runbooksIndex = join(root, 'packages/runbooks/src/index.ts')

/** The file that each export of `@steward/runbooks` comes from. */
const runbookExports = new Map(
  parseSync(runbooksIndex, readFileSync(runbooksIndex, 'utf8'))
    .module.staticExports.flatMap(({ entries }) => entries)
    .map(({ exportName, moduleRequest }) => [
      exportName.name,
      resolve(runbooksIndex, '..', moduleRequest?.value ?? ''),
    ]),
)

type Context = {
  filename: string
  report(problem: { node: ESTree.Node; message: string }): void
}

function create(context: Context): VisitorObject {
  function fileOf(source: string, name: string): string | undefined {
    if (source.startsWith('.')) return resolve(context.filename, '..', source)
    return source === '@steward/runbooks' ? runbookExports.get(name) : undefined
  }

  return {
    ImportDeclaration({ source, specifiers, importKind }) {
      if (importKind === 'type') return
      for (const node of specifiers) {
        const isNamed = node.type === 'ImportSpecifier'
        if (isNamed && node.importKind === 'type') continue
        const file = fileOf(source.value, isNamed && node.imported.type === 'Identifier' ? node.imported.name : '')
        if (file === undefined || idsOfFolder(dirname(file)).length === 0) continue
        const message = `${relative(root, file)} belongs to a feature. Ask for a trait, or register it in a list: see "Features" in docs/architecture.md.`
        context.report({ node, message })
      }
    },
  }
}

export const featureImportsRule = { create }
