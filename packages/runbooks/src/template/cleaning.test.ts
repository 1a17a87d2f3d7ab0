import { execFileSync } from 'node:child_process'
import {
  chmodSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  writeFileSync,
} from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { afterEach, beforeEach, expect, test } from 'vitest'
import {
  manualPreparationCommands,
  cleaningScript,
  identityFiles,
  detachedInstallScript,
  parseInstallResult,
} from './cleaning.ts'

let root: string
beforeEach(() => (root = mkdtempSync(join(tmpdir(), 'steward-guest-'))))
afterEach(() => rmSync(root, { recursive: true, force: true }))

const write = (file: string, text: string) => {
  mkdirSync(dirname(join(root, file)), { recursive: true })
  writeFileSync(join(root, file), text)
}
/** A program of the guest that records its calls. */
const program = (name: string, lines = '') => {
  write(`bin/${name}`, `#!/bin/sh\necho "${name} $*" >> ${root}/called\n${lines}\n`)
  chmodSync(join(root, 'bin', name), 0o755)
}
const run = (script: string) =>
  execFileSync('/bin/sh', { input: script, env: { PATH: `${root}/bin:/usr/bin:/bin` }, encoding: 'utf8' })

test('clones of a used guest share neither machine-id nor host keys (4)', () => {
  for (const file of identityFiles) write(file, 'of the original')
  write('/etc/ssh/ssh_host_ed25519_key', 'secret')
  write('/etc/ssh/sshd_config', 'stays')
  mkdirSync(join(root, 'run/systemd/system'), { recursive: true })
  mkdirSync(join(root, 'etc/systemd/system'), { recursive: true })
  program('cloud-init', `rm -rf ${root}/var/lib/cloud/data`)
  program('systemctl')
  run(cleaningScript(root))
  const left = identityFiles.filter((file) => existsSync(join(root, file)) && readFileSync(join(root, file), 'utf8'))
  expect(left).toEqual([])
  expect(readdirSync(join(root, 'etc/ssh'))).toEqual(['sshd_config'])
  // systemd only creates a new id if the file exists.
  expect(readFileSync(join(root, 'etc/machine-id'), 'utf8')).toBe('')
  expect(readFileSync(join(root, 'etc/systemd/system/ssh-host-keys.service'), 'utf8')).toMatch(/ssh-keygen -A\n/)
  expect(readFileSync(join(root, 'called'), 'utf8')).toBe(
    'cloud-init clean --logs\nsystemctl enable ssh-host-keys.service\n',
  )
})

test('a guest without systemd and cloud-init is cleaned too, and errors are not ignored', () => {
  write('/etc/ssh/ssh_host_rsa_key.pub', 'of the original')
  run(cleaningScript(root))
  expect(readdirSync(join(root, 'etc/ssh'))).toEqual([])
  program('cloud-init', 'exit 1')
  write('/etc/machine-id', 'of the original')
  expect(() => run(cleaningScript(root))).toThrow()
  expect(readFileSync(join(root, 'etc/machine-id'), 'utf8')).toBe('of the original')
})

test('an installation reports its result', () => {
  const script = (names: string[]) => detachedInstallScript({ names, docker: true }).replaceAll('/run/', `${root}/run/`)
  mkdirSync(join(root, 'run'))
  program('systemd-run', 'shift; exec "$@"')
  program('apt-get', `case "$*" in *no-such*) echo "E: Unable to locate package"; exit 100;; esac`)
  const end = () => parseInstallResult(readFileSync(join(root, 'run/template-packages.end'), 'utf8'))
  run(script(['vim', 'git']))
  expect(end().failed).toBe(false)
  expect(readFileSync(join(root, 'called'), 'utf8')).toMatch(/install -y vim git docker\.io\n/)
  run(script(['no-such']))
  expect(end()).toEqual({ failed: true, words: 'E: Unable to locate package' })
})

test('a user gets the same commands, as lines for their system', () => {
  const lines = manualPreparationCommands({ ostype: 'l26', packages: { names: ['qemu-guest-agent'], docker: false } })
  expect(lines.map(({ on }) => on)).toEqual([
    'Debian, Ubuntu',
    'Fedora, RHEL, Rocky, Alma',
    'openSUSE, SLES',
    'Arch',
    'Alpine',
    'Linux',
  ])
  expect(lines.at(-1)?.lines.at(-1)).toBe('poweroff')
  expect(manualPreparationCommands({ ostype: 'win11', packages: { names: [], docker: false } })).toHaveLength(1)
})
