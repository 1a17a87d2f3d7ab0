import { existsSync, globSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import { basename, dirname, join, sep } from 'node:path'
import { errorCodes, passThrough } from '@steward/contracts'
import { listEndpoints, type RouteAccess } from '@steward/contracts/schemas'
import { pveCalls, pveValidationMethods, versionDifferences } from '@steward/pve-client'
import { resourceSources } from '@steward/runbooks'
import { migrations } from '../apps/bff/src/data/store/migrations/migrations.ts'
import { causesPage } from './generate/causes-page.ts'
import { documentedRoutesModule, publicEndpointNames } from './generate/documented-routes.ts'
import { nextSnapshot, snapshotFile } from './generate/public-interface.ts'
import { resourceCatalog } from './generate/resource-catalog.ts'
import { inlineCode, generatedPage, markdownTable } from './generate/markdown.ts'
import { pveWrites } from './generate/pve-writes.ts'
import { releaseNotesPage } from './generate/release-notes-page.ts'
import { ruleTraitsModule } from './generate/rule-traits.ts'
import { rulesPage } from './generate/rules-page.ts'
import { runbookInputs } from './generate/runbook-inputs.ts'
import { textPlaces } from './generate/text-places.ts'
import { withTokenTable } from './generate/tokens-table.ts'

/**
 * Writes docs/generated, the list of rules, a copy of the lockfile, and the version in the deployment
 * files. With `--check`, it fails and names the files that were out of date.
 */
const root = join(import.meta.dirname, '..')

const accessLabels: Record<RouteAccess, string> = {
  public: 'anyone',
  session: 'session',
  token: 'API token or session',
  admin: 'administrator’s session',
  board: 'board device',
  embed: 'embed key',
  webhook: 'PVE’s notification key',
}

const publicNames = publicEndpointNames()

const pages: Record<string, string> = {
  'causes.md': causesPage(),
  'release-notes.md': releaseNotesPage(),
  'errors.md': generatedPage(
    'Error codes',
    'Every error of the API has one of these codes. `retry`: the same request may succeed later.',
    markdownTable(
      ['Code', 'HTTP status', 'Retry'],
      Object.entries(errorCodes).map(([name, entry]) => [
        inlineCode(name),
        String(entry.status),
        entry.retry ? 'yes' : 'no',
      ]),
    ),
  ),
  'endpoints.md': generatedPage(
    'Endpoints',
    'Requests other than GET must not come from another site, and need the header `x-steward` unless they have an API token. An administrator has Sys.Modify on `/`; during the initial setup, the setup code is enough. Internal endpoints serve the web app, and [may change](../compatibility.md) in any release. See [API](../api.md).',
    `${markdownTable(
      ['Name', 'Method', 'Path', 'Access', 'Use', 'Summary'],
      listEndpoints().map((endpoint) => [
        endpoint.name,
        endpoint.method,
        inlineCode(endpoint.path),
        accessLabels[endpoint.access],
        publicNames.has(endpoint.name) ? 'public' : 'internal',
        endpoint.summary,
      ]),
    )}\n\n## Passed on to PVE\n\n\`GET /api/clusters/:cluster/pve/…\` with the user’s own ticket.\n\n${markdownTable(
      ['Name', 'Path'],
      Object.entries(passThrough).map(([name, entry]) => [name, inlineCode(entry.path)]),
    )}`,
  ),
  'pve-calls.md': generatedPage(
    'PVE calls',
    'Every call that Steward’s client can make, what plans send, and what differs by version.',
    `${markdownTable(
      ['Name', 'Method', 'Path', 'Since'],
      Object.entries(pveCalls).map(([name, call]) => [
        name,
        call.method,
        inlineCode(call.path),
        'since' in call && typeof call.since === 'string' ? call.since : '',
      ]),
    )}\n\n## What plans send\n\nPVE checks these inside its methods too. The simulator does as they do.\n\n${markdownTable(
      ['Method', 'Path', 'Inner checks'],
      Object.entries({ ...pveValidationMethods, ...resourceSources }).map(([key, place]) => {
        const [method = '', path = ''] = key.split(' ')
        return [method, inlineCode(path), place]
      }),
    )}\n\n## What differs by version\n\n${markdownTable(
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
    '// Generated by `pnpm generate` from the files in this directory.',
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
put(join(root, 'packages/contracts/src/generated/rule-traits.ts'), await ruleTraitsModule())
put(join(root, 'packages/contracts/src/generated/runbooks.ts'), runbookInputs())
put(join(root, 'packages/contracts/src/generated/resources.ts'), resourceCatalog())
put(join(root, 'packages/contracts/src/generated/text-places.ts'), textPlaces())
put(join(root, 'packages/runbooks/src/generated/pve-writes.ts'), pveWrites())
put(join(root, 'packages/contracts/src/generated/documented-endpoints.ts'), documentedRoutesModule())
put(snapshotFile, `${nextSnapshot().join('\n')}\n`)

// npm drops the lockfile from a package that it installs from a git URL, so `build-once.mjs` needs this copy.
put(join(root, 'tools/generated/pnpm-lock.yaml'), readFileSync(join(root, 'pnpm-lock.yaml'), 'utf8'))

const folder = join(root, 'docs/generated')
mkdirSync(folder, { recursive: true })
for (const [name, text] of Object.entries(pages)) put(join(folder, name), text)
put(join(folder, 'rules.md'), await rulesPage())
put(join(root, 'SECURITY.md'), withTokenTable(readFileSync(join(root, 'SECURITY.md'), 'utf8')))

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

// Once the version is raised, a test demands a recording of the data in the format that is noted here.
const formatsFile = join(root, 'apps/bff/src/testing/compatibility/formats.json')
const formats: Record<string, string> = JSON.parse(readFileSync(formatsFile, 'utf8'))
const released = Object.fromEntries(Object.entries(formats).filter(([, since]) => since !== version))
released[Object.keys(migrations).at(-1)?.slice(0, 4) ?? ''] ??= version
put(formatsFile, `${JSON.stringify(released, null, 2)}\n`)

if (process.argv.includes('--check') && stale.length > 0) {
  console.error(
    `These generated files were out of date and have been rewritten; commit them:\n${stale.map((file) => `  ${file}`).join('\n')}`,
  )
  process.exit(1)
}
