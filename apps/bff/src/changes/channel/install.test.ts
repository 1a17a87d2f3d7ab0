import { spawnSync } from 'node:child_process'
import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterEach, beforeEach, expect, test } from 'vitest'
import { dispatcherScript } from './dispatcher.ts'
import { buildInstallCommand, installScript } from './install.ts'

const key = 'ssh-ed25519 AAAA steward'
let folder: string
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'steward-ssh-line-'))
})
afterEach(() => rmSync(folder, { recursive: true, force: true }))

/** Runs the install command with fake node programs. Installed files go into the test's directory. */
function runLine(served: string, sshdSettings = 'authorizedkeysfile /etc/ssh/steward_authorized_keys') {
  writeFileSync(join(folder, 'served'), served)
  const programs = {
    curl: `cp ${folder}/served ssh-access.sh`,
    install: `cat > "${folder}/$(basename "$4")"`,
    sshd: `echo ${sshdSettings}`,
    systemctl: ':',
  }
  for (const [name, text] of Object.entries(programs))
    writeFileSync(join(folder, name), `#!/bin/sh\n${text}\n`, { mode: 0o755 })
  return spawnSync('sh', ['-c', buildInstallCommand(key, 'https://[2001:db8::5]:8088/steward')], {
    encoding: 'utf8',
    env: { PATH: `${folder}:${process.env['PATH']}`, TMPDIR: folder },
  })
}

test('one line installs the dispatcher and the key', () => {
  expect(runLine(installScript(key))).toMatchObject({ status: 0, stdout: expect.stringContaining('is installed') })
  expect(readFileSync(join(folder, 'steward-dispatch'), 'utf8')).toBe(dispatcherScript)
  expect(readFileSync(join(folder, 'steward_authorized_keys'), 'utf8')).toContain(key)
})

test('a script with another checksum is not run', () => {
  const result = runLine(installScript('ssh-ed25519 BBBB other'))
  expect(result).toMatchObject({ status: 1, stdout: 'ssh-access.sh: FAILED\n' })
  expect(existsSync(join(folder, 'steward-dispatch'))).toBe(false)
})

test('an sshd that ignores the new setting is reported with the fix', () => {
  const result = runLine(installScript(key), 'authorizedkeysfile .ssh/authorized_keys')
  expect(result).toMatchObject({ status: 1, stderr: expect.stringContaining('Add "Include') })
})
