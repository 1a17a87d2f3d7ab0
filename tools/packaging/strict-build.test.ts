import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, onTestFinished, test, vi } from 'vitest'
import { buildWithoutWarnings } from './strict-build.ts'

function buildProgram(code: string) {
  const root = mkdtempSync(join(tmpdir(), 'steward-build-'))
  onTestFinished(() => rmSync(root, { recursive: true, force: true }))
  const input = join(root, 'main.js')
  writeFileSync(input, code)
  writeFileSync(join(root, 'other.js'), 'export const now = Date.now()')
  return buildWithoutWarnings({ root, configFile: false, build: { rolldownOptions: { input } } })
}

test('a build without warnings succeeds', async () => {
  await expect(buildProgram('console.log(1)')).resolves.toBeUndefined()
})

test.each([
  ['larger than 500 kB', `console.log('${'x'.repeat(600_000)}')`],
  ['INEFFECTIVE_DYNAMIC_IMPORT', "import { now } from './other.js'; console.log(now, import('./other.js'))"],
])('the warning "%s" is printed, and fails the build', async (warning, code) => {
  using warn = vi.spyOn(console, 'warn').mockImplementation(() => {})
  await expect(buildProgram(code)).rejects.toThrow('printed warnings')
  expect(warn).toHaveBeenCalledWith(expect.stringContaining(warning))
})
