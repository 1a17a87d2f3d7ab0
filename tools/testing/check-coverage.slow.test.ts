import { execFileSync, spawnSync } from 'node:child_process'
import { mkdirSync, mkdtempSync, realpathSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, expect, test } from 'vitest'

const root = realpathSync(mkdtempSync(join(tmpdir(), 'check-coverage-')))
afterAll(() => rmSync(root, { recursive: true }))

const files = {
  'package.json': ['{ "type": "module" }'],
  'shared.ts': [
    'export const say = (key: string) => ({ key })',
    "export const block = (says) => ({ level: 'block', says })",
    "export const warn = (says) => ({ level: 'warning', says })",
    "export async function moved(node) { return node === '节点' ? null : say('moved') }",
  ],
  'book.ts': [
    "import { block, moved, say, warn } from './shared.ts'",
    "export const first = () => block(say('same'))",
    "export const second = () => block(say('same'))",
    "export const computed = (isSure) => (isSure ? block : warn)(say('maybe'))",
    'export const stop = { guard: moved }',
    "export const start = { async guard(node) { return (await moved(node)) ?? say('late') } }",
  ],
  'book.test.ts': ["block(say('not product code'))"],
}
const sources = join(root, 'packages/runbooks/src')
mkdirSync(sources, { recursive: true })
for (const [name, lines] of Object.entries(files)) writeFileSync(join(sources, name), lines.join('\n'))

function gateAfter(testCode: string) {
  const env = { ...process.env, STEWARD_CHECK_LOG: mkdtempSync(join(root, 'log-')) }
  const script = `
    import { traceChecks } from './checks/instrument.ts'
    import { expectReason } from '../../packages/runbooks/src/testing/assertions.ts'
    traceChecks(${JSON.stringify(root)})
    const { first, second, computed, stop, start } = await import(${JSON.stringify(join(sources, 'book.ts'))})
    ${testCode}`
  const options = { env, cwd: import.meta.dirname, encoding: 'utf8' } as const
  execFileSync(process.execPath, ['--input-type=module', '--eval', script], options)
  return spawnSync(process.execPath, ['check-coverage.ts', root], options)
}

test('a check that only fires, only warns or shares its key with an asserted one fails the gate', () => {
  const { status, stderr } = gateAfter(`
    expectReason([first().says, await stop.guard('other')], 'same')
    second()
    expectReason([computed(false).says], 'maybe')
    expectReason([await start.guard('节点')], 'late')`)
  expect(status).toBe(1)
  expect(stderr.match(/\w+\.ts:.*/g)?.map((site) => site.replace(/:\d+ /, ' '))).toEqual([
    'book.ts:3 block',
    'book.ts:4 block',
    'book.ts:5 guard',
    'book.ts:6 refusal',
    'shared.ts:4 refusal',
  ])
})

test('the gate passes when everything is asserted', () => {
  const { status, stdout } = gateAfter(`
    for (const check of [first, second]) expectReason([check().says], 'same')
    expectReason([computed(true).says], 'maybe')
    for (const step of [stop, start]) expectReason([await step.guard('other')], 'moved')
    expectReason([await start.guard('节点')], 'late')`)
  expect(stdout).toBe('Tests assert 4 of 4 blocking checks, 2 of 2 guards, 3 of 3 refusals.\n')
  expect(status).toBe(0)
})

test('the gate fails if nothing was recorded', () => {
  expect(gateAfter('')).toMatchObject({ status: 1, stderr: expect.stringContaining('Nothing was recorded') })
})
