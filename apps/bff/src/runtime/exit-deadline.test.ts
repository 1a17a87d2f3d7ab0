import { spawnSync } from 'node:child_process'
import { expect, test } from 'vitest'

test('a process ends although its main thread never yields', () => {
  const module = JSON.stringify(new URL('exit-deadline.ts', import.meta.url))
  const script = `const { exitWithin } = await import(${module}); exitWithin(20); for (;;) await null`
  expect(spawnSync(process.execPath, ['--input-type=module', '-e', script], { timeout: 30_000 }).signal).toBe('SIGKILL')
})
