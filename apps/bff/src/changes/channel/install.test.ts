import { spawnSync } from 'node:child_process'
import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterEach, beforeEach, expect, test } from 'vitest'
import { dispatcherScript } from './dispatcher.ts'
import {
  buildInstallCommand,
  disableGuestUpdatesCommand,
  enableGuestUpdatesCommand,
  installScript,
  sshSetupCommands,
} from './install.ts'

const key = 'ssh-ed25519 AAAA steward'
let folder: string
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'steward-ssh-line-'))
})
afterEach(() => rmSync(folder, { recursive: true, force: true }))

/** Runs the install command with fake node programs. Installed files go into the test's directory. */
function runLine(
  served: string,
  sshdSettings = 'authorizedkeysfile /etc/ssh/steward_authorized_keys',
  guestUpdates = false,
) {
  writeFileSync(join(folder, 'served'), served)
  const programs = {
    curl: `cp ${folder}/served ssh-access.sh`,
    install: `cat > "${folder}/$(basename "$4")"`,
    sshd: `echo ${sshdSettings}`,
    systemctl: ':',
    touch: `: > "${folder}/$(basename "$1")"`,
  }
  for (const [name, text] of Object.entries(programs))
    writeFileSync(join(folder, name), `#!/bin/sh\n${text}\n`, { mode: 0o755 })
  return spawnSync('sh', ['-c', buildInstallCommand(key, 'https://[2001:db8::5]:8088/steward', { guestUpdates })], {
    encoding: 'utf8',
    env: { PATH: `${folder}:${process.env['PATH']}`, TMPDIR: folder },
  })
}

test('one line installs the dispatcher and the key', () => {
  expect(runLine(installScript(key))).toMatchObject({ status: 0, stdout: expect.stringContaining('is installed') })
  expect(readFileSync(join(folder, 'steward-dispatch'), 'utf8')).toBe(dispatcherScript)
  expect(readFileSync(join(folder, 'steward_authorized_keys'), 'utf8')).toContain(key)
})

test('updates inside containers are enabled only on request, and removed with the rest', () => {
  const flag = join(folder, 'steward_guest_updates')
  expect(runLine(installScript(key)).status).toBe(0)
  expect(existsSync(flag)).toBe(false)
  expect(runLine(installScript(key), undefined, true).status).toBe(0)
  expect(existsSync(flag)).toBe(true)

  const path = enableGuestUpdatesCommand.split(' ').at(-1) ?? ''
  expect(dispatcherScript).toContain(`guest_updates_flag=$root${path}\n`)
  expect(disableGuestUpdatesCommand).toBe(`rm -f ${path}`)
  expect(sshSetupCommands(key).remove).toContain(` ${path} `)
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
