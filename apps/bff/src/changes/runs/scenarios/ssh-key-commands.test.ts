import { spawnSync } from 'node:child_process'
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { addKeysCommand, appendKeysScript, inContainers } from '@steward/runbooks'
import { expect, onTestFinished, test } from 'vitest'

test('in a real shell, a key is added once and stays text, and existing keys stay', () => {
  const cwd = mkdtempSync(join(tmpdir(), 'steward-keys-'))
  onTestFinished(() => rmSync(cwd, { recursive: true }))
  mkdirSync(join(cwd, '.ssh'))
  writeFileSync(join(cwd, '.ssh/authorized_keys'), 'no line break')
  writeFileSync(join(cwd, 'pct'), '#!/bin/sh\nshift 3\nexec "$@"\n', { mode: 0o755 })
  const odd = `ssh-ed25519 AAAA lena's "电脑" {} $(echo a) \`echo b\` \\n %s`
  // The script without its `cd`, so that it stays in the directory of the test.
  const line = inContainers([101, 102], addKeysCommand('root', [odd]).with(2, appendKeysScript))
  expect(line).toMatch(/^[ -~]+$/)
  expect(spawnSync('sh', ['-c', line], { cwd, env: { PATH: `${cwd}:/usr/bin:/bin` } }).status).toBe(0)
  expect(readFileSync(join(cwd, '.ssh/authorized_keys'), 'utf8')).toBe(`no line break\n${odd}\n`)
})
