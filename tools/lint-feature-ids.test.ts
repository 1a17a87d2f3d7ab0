import { spawnSync } from 'node:child_process'
import { globSync } from 'node:fs'
import { dirname, join, matchesGlob } from 'node:path'
import { parseSync, Visitor } from 'vite'
import { expect, test } from 'vitest'
import { featureIds, featureIdsRule, idsOfFolder } from './lint-feature-ids.ts'

const root = dirname(import.meta.dirname)

function isReported(text: string, file = 'apps/bff/src/changes/runs/sample.ts'): boolean {
  const messages: string[] = []
  const visitor = featureIdsRule.create({
    filename: join(root, file),
    sourceCode: { text },
    report: ({ message }) => void messages.push(message),
  })
  new Visitor(visitor).visit(parseSync(file, text).program)
  return messages.length > 0
}

test.each([
  ["run.runbook === 'guest-power'", true],
  ["'guest-update-failed' !== headline", true],
  ["const keeping = 'guest-snapshot-keep'; runbook === keeping", true],
  ['runbook === guestPower.id', true],
  ["['many', 'guest-update'].includes(runbook)", true],
  ["const ids = ['guest-update'] as const; ids.some((id) => id === runbook)", true],
  ["new Set(['quorum-lost', 'node-offline'])", true],
  ["switch (rule) { case 'quorum-lost': break; default: }", true],
  ['const full = /^storage-(filling|full-soon)$/; full.test(row.rule)', true],
  ["runbook.startsWith('application-')", true],
  ["name.startsWith('guest-')", false],
  ["runbook === 'many'", false],
  ["guest.unknown === 'node-offline'", false],
  ["['node-offline', 'node-silent'].includes(why)", false],
  ["offered.has('guest-power')", false],
  ["const parts = { 'guest-power': 1 }; parts[runbook]", false],
])('%j names a feature in general code: %s', (text, expected) => {
  expect(isReported(text)).toBe(expected)
})

test.each([
  ['apps/bff/src/updates/guests/sample.ts', 'application-update', false],
  ['apps/bff/src/updates/guests/sample.ts', 'guest-power', true],
  ['packages/diagnostics/src/rules/quorum/quorum-lost.ts', 'quorum-lost', false],
  ['packages/diagnostics/src/rules/quorum/quorum-lost.ts', 'quorum-split', true],
])('%s compares with %s, and is reported: %s', (file, id, expected) => {
  expect(isReported(`value === '${id}'`, file)).toBe(expected)
})

test('a feature only declares IDs that exist', () => {
  const patterns = globSync('{apps,packages}/*/src/**/feature.json', { cwd: root }).flatMap((file) =>
    idsOfFolder(join(root, dirname(file))),
  )
  expect(patterns).toContain('node-rebuild')
  expect(patterns.filter((pattern) => !featureIds.values().some((id) => matchesGlob(id, pattern)))).toEqual([])
})

test('no comment turns the rules for features off', () => {
  const pattern = 'lint-disable(-next-line|-line)?( *(--|\\*/|$)|.*feature-(ids|imports))'
  const { status, stdout } = spawnSync('git', ['grep', '-E', pattern, 'apps', 'packages'], {
    cwd: root,
    encoding: 'utf8',
  })
  expect({ status, stdout }).toEqual({ status: 1, stdout: '' })
})
