import { existsSync, globSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import { basename, dirname, join, sep } from 'node:path'
import { errorCodes, passThrough, routes } from '@steward/contracts'
import { calls, innerChecks, versionDifferences } from '@steward/pve-client'
import { joinDispatcher } from './generate/dispatcher.ts'
import { code, page, table } from './generate/markdown.ts'
import { rulesPage } from './generate/rules-page.ts'
import { runbookInputs } from './generate/runbook-inputs.ts'

/**
 * Writes docs/generated, the list of rules, the dispatcher, and the version in the deployment files. With `--check`, it
 * fails and names the files that were out of date.
 */
const root = join(import.meta.dirname, '..')

const pages: Record<string, string> = {
  'errors.md': page(
    'Error codes',
    'Every error of the API has one of these codes. `retry`: the same request may succeed later.',
    table(
      ['Code', 'HTTP status', 'Retry'],
      Object.entries(errorCodes).map(([name, entry]) => [code(name), String(entry.status), entry.retry ? 'yes' : 'no']),
    ),
  ),
  'endpoints.md': page(
    'Endpoints',
    'Writes need the header `x-steward` and the own origin. Everything but the session and set-up routes needs a session.',
    `${table(
      ['Name', 'Method', 'Path'],
      Object.entries(routes).map(([name, route]) => [name, route.method, code(route.path)]),
    )}\n\n## Passed on to PVE\n\n\`GET /api/clusters/:cluster/pve/…\` with the person’s own ticket.\n\n${table(
      ['Name', 'Path'],
      Object.entries(passThrough).map(([name, entry]) => [name, code(entry.path)]),
    )}`,
  ),
  'pve-calls.md': page(
    'PVE calls',
    'Every call that Steward’s client can make, what plans send, and what differs by version.',
    `${table(
      ['Name', 'Method', 'Path', 'Since'],
      Object.entries(calls).map(([name, call]) => [
        name,
        call.method,
        code(call.path),
        'since' in call && typeof call.since === 'string' ? call.since : '',
      ]),
    )}\n\n## What plans send\n\nPVE checks these inside its methods too. The simulator does as they do.\n\n${table(
      ['Method', 'Path', 'Inner checks'],
      Object.entries(innerChecks).map(([key, place]) => {
        const [method = '', path = ''] = key.split(' ')
        return [method, code(path), place]
      }),
    )}\n\n## What differs by version\n\n${table(
      ['Topic', 'From', 'Behaviour', 'Source'],
      versionDifferences.map((row) =>
        [row.topic, row.from, row.behaviour, row.source].map((cell) => String(cell).replaceAll('|', '\\|')),
      ),
    )}`,
  ),
}

const stale: string[] = []
function put(file: string, text: string) {
  if (existsSync(file) && readFileSync(file, 'utf8') === text) return
  stale.push(file.slice(root.length + 1))
  writeFileSync(file, text)
}

/** The list of rules is generated, so that a new rule changes no shared file. */
function ruleIndex(): string {
  const files = globSync('*/**/*.ts', { cwd: join(root, 'packages/diagnostics/src/rules') })
    .filter((file) => !file.endsWith('.test.ts'))
    .map((file) => ({ id: basename(file, '.ts'), directory: dirname(file).replaceAll(sep, '/') }))
    .toSorted((a, b) => (a.id < b.id ? -1 : 1))
  const nameOf = (id: string) => id.replace(/-(\w)/g, (_, letter: string) => letter.toUpperCase())
  return [
    '// Written by `pnpm generate` from the files of this folder.',
    "import type { AnyRule } from '../engine/define-rule.ts'",
    ...files.map(({ id, directory }) => `import { ${nameOf(id)} } from './${directory}/${id}.ts'`),
    '',
    'export const rules: readonly AnyRule[] = [',
    ...files.map(({ id }) => `  ${nameOf(id)},`),
    ']',
    '',
  ].join('\n')
}
put(join(root, 'packages/diagnostics/src/rules/index.ts'), ruleIndex())
put(join(root, 'packages/contracts/src/generated/runbooks.ts'), runbookInputs())

const channel = join(root, 'apps/bff/src/changes/channel')
put(join(channel, 'steward-dispatch.sh'), joinDispatcher(join(channel, 'dispatcher')))

const folder = join(root, 'docs/generated')
mkdirSync(folder, { recursive: true })
for (const [name, text] of Object.entries(pages)) put(join(folder, name), text)
put(join(folder, 'rules.md'), await rulesPage())

const { version }: { version: string } = JSON.parse(readFileSync(join(root, 'package.json'), 'utf8'))
for (const name of [
  'docker-compose.yml',
  'deploy/home-assistant/steward/config.yaml',
  'deploy/truenas/steward.yaml',
  'deploy/unraid/steward.xml',
  'docs/install.md',
]) {
  const file = join(root, name)
  put(file, readFileSync(file, 'utf8').replaceAll(/(?<=\bsteward:|^version: )\d+\.\d+\.\d+/gm, version))
}

if (process.argv.includes('--check') && stale.length > 0) {
  console.error(
    `These generated files were out of date and have been rewritten; commit them:\n${stale.map((file) => `  ${file}`).join('\n')}`,
  )
  process.exit(1)
}
