import { cpSync, existsSync, mkdtempSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { afterEach, beforeEach, expect, test } from 'vitest'
import { newCause } from './new/cause.ts'
import { createSourceEditor } from './new/edit.ts'
import { newEndpoint } from './new/endpoint.ts'
import { newPage } from './new/page.ts'
import { newRule } from './new/rule.ts'
import { newRunbook } from './new/runbook.ts'

/**
 * Tests that the generators find their insertion points in the current source, and touch no more files than documented.
 * No document suggests the names used here, so a newcomer's first rule does not break the test.
 */
const root = join(import.meta.dirname, '..')
let copy: string
beforeEach(() => {
  copy = mkdtempSync(join(tmpdir(), 'steward-new-'))
  for (const folder of [
    'packages/causes/src',
    'packages/diagnostics/src',
    'packages/contracts/src',
    'packages/runbooks/src',
    'apps/bff/src',
    'apps/web/src',
    'e2e/routes.ts',
  ])
    cpSync(join(root, folder), join(copy, folder), { recursive: true })
})
afterEach(() => rmSync(copy, { recursive: true, force: true }))
const editedIn = (files: readonly string[]) => files.filter((file) => existsSync(join(root, file))).toSorted()
const textOf = (file: string) => readFileSync(join(copy, file), 'utf8')

test('a rule only edits lists of registrations', () => {
  const changes = createSourceEditor(copy)
  newRule(changes, ['guest-tried-here', 'guest'])
  expect(editedIn(changes.save())).toEqual(
    ['en/help', 'en/rules', 'zh-CN/help', 'zh-CN/rules'].map((list) => `packages/diagnostics/src/messages/${list}.ts`),
  )
  expect(textOf('packages/diagnostics/src/messages/zh-CN/guest-tried-here.ts')).toContain("'guest-tried-here.says'")
  expect(() => newRule(createSourceEditor(copy), ['guest-tried-here', 'guest'])).toThrow('already exists')
  expect(() => newRule(createSourceEditor(copy), ['Wrong'])).toThrow('A rule is named')
})

test('a cause is one entry in the file of its area', () => {
  const changes = createSourceEditor(copy)
  newCause(changes, ['tried-here', 'vm/start'])
  expect(changes.save().map(textOf)).toEqual([expect.stringContaining("id: 'tried-here'")])
  expect(() => newCause(changes, ['no-quorum', 'cluster/ha'])).toThrow('already exists')
  expect(() => newCause(changes, ['tried-here', 'nowhere'])).toThrow('Areas: ')
})

test('a runbook with a form only edits lists of registrations', () => {
  const changes = createSourceEditor(copy)
  newRunbook(changes, ['guest-tried-here'])
  expect(editedIn(changes.save())).toEqual([
    'apps/bff/src/changes/runs/testing/harness-cases/guests.ts',
    'apps/bff/src/changes/runs/testing/promises/offers.ts',
    'packages/contracts/src/runbook-traits.ts',
    'packages/runbooks/src/catalogue.ts',
    'packages/runbooks/src/messages/en.ts',
    'packages/runbooks/src/messages/zh-CN.ts',
  ])
  expect(textOf('packages/contracts/src/runbook-traits.ts')).toContain("'guest-tried-here': { section: 'guests' }")
  expect(textOf('packages/runbooks/src/catalogue.ts')).toContain(
    "export { guestTriedHere } from './guest-tried-here/runbook.ts'",
  )
  expect(() => newRunbook(createSourceEditor(copy), ['guest-lock'])).toThrow(
    'already has strings that begin with "lock."',
  )
})

test('an endpoint is three files: its route, its types and its handler', () => {
  const changes = createSourceEditor(copy)
  newEndpoint(changes, ['readTriedHere'])
  expect(changes.save()).toHaveLength(3)
  const sections = textOf('packages/contracts/src/routes.ts').split('\n\n')
  expect(sections.find((section) => section.includes("path: '/api/clusters/:cluster/tried-here'"))).toContain(
    '// live cluster state',
  )
})

test('an endpoint in each kind of file', () => {
  const general = ['connections', 'drafts', 'notifications', 'runs', 'session'].map((name) => `http/routes/${name}.ts`)
  for (const routes of ['boards/routes.ts', 'channel/routes.ts', 'health/routes/findings.ts', ...general]) {
    const changes = createSourceEditor(copy)
    newEndpoint(changes, ['readTriedHere', routes])
    const [, schemas = '', ...others] = changes.save()
    expect(others).toHaveLength(1)
    // The new route needs this import.
    expect(textOf(schemas)).toMatch(/import \{[^}]*\bcluster\b/)
  }
})

test('a page only edits lists of registrations', () => {
  const changes = createSourceEditor(copy)
  newPage(changes, ['tried-here'])
  expect(editedIn(changes.save())).toEqual([
    'apps/web/src/messages/en/pages.ts',
    'apps/web/src/messages/zh-CN/pages.ts',
    'apps/web/src/router.tsx',
    'apps/web/src/routes/paths.ts',
    'e2e/routes.ts',
  ])
  expect(textOf('e2e/routes.ts')).toContain("'/c/{cluster}/tried-here'")
  expect(textOf('apps/web/src/router.tsx')).toContain("import('./pages/tried-here/TriedHerePage.tsx')")
  expect(textOf('apps/web/src/routes/paths.ts')).toContain(
    "triedHere: (cluster: string) => ({ to: '/c/$cluster/tried-here'",
  )
})

test('new files import only what exists', () => {
  const changes = createSourceEditor(copy)
  newRule(changes, ['guest-tried-here', 'guest'])
  newRunbook(changes, ['guest-tried-here'])
  newPage(changes, ['tried-here', 'guest-tried-here'])
  const created = changes.save().filter((file) => !existsSync(join(root, file)))
  expect(created).toHaveLength(14)
  for (const file of created)
    for (const [, names = '', path = ''] of textOf(file).matchAll(/^import [^{]*\{(.*)\} from '(\..*)'/gm)) {
      const exported = textOf(join(dirname(file), path)).match(/^export (?:(?:type )?\{[^}]*|[\w ]+)/gm)
      expect(exported?.join().match(/\w+/g), path).toEqual(
        expect.arrayContaining(names.match(/(?<!as \w*)\w+(?=,| $| as )/g) ?? []),
      )
    }
})
