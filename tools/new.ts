import { execFileSync } from 'node:child_process'
import { join } from 'node:path'
import { newCause } from './new/cause.ts'
import { createSourceEditor, GeneratorError, type SourceEditor } from './new/edit.ts'
import { newEndpoint } from './new/endpoint.ts'
import { newPage } from './new/page.ts'
import { newRule } from './new/rule.ts'
import { newRunbook } from './new/runbook.ts'

/**
 * Implements `pnpm new:rule`, `new:cause`, `new:runbook`, `new:endpoint` and `new:page`. Each writes a working example
 * that passes `pnpm check` as it is.
 */
const kinds: Readonly<Record<string, (edit: SourceEditor, words: readonly string[]) => void>> = {
  rule: newRule,
  cause: newCause,
  endpoint: newEndpoint,
  runbook: newRunbook,
  page: newPage,
}

const root = join(import.meta.dirname, '..')
const [kind = '', ...words] = process.argv.slice(2)
const make = kinds[kind]
if (!make) throw new Error(`Kinds: ${Object.keys(kinds).join(', ')}`)
const changes = createSourceEditor(root)
let written: string[] = []
try {
  make(changes, words)
  written = changes.save()
} catch (error) {
  if (!(error instanceof GeneratorError)) throw error
  console.error(error.message)
  process.exit(1)
}
const run = (script: string, ...args: string[]) =>
  execFileSync(script, args, { cwd: root, stdio: ['ignore', 'ignore', 'inherit'] })
run(process.execPath, join(root, 'tools/generate.ts'))
run(join(root, 'node_modules/.bin/oxfmt'), ...written)
console.log(
  `Written:\n${written.map((file) => `  ${file}`).join('\n')}\nThe generated lists are updated too.\nEdit these files, then run: npx -y pnpm@12 check`,
)
