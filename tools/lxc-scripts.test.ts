import { spawnSync } from 'node:child_process'
import { chmodSync, existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, beforeEach, expect, test } from 'vitest'

const folder = mkdtempSync(join(tmpdir(), 'steward-lxc-'))
const log = join(folder, 'calls')
const scripts = join(import.meta.dirname, '../deploy/lxc')
afterAll(() => rmSync(folder, { recursive: true, force: true }))

/** The programs of a node: 150 is the next free number, and 151 runs with Steward 0.1. */
const programs = {
  id: 'echo 0',
  qm: 'exit 2',
  pvesh: 'echo 150',
  pvesm: `printf 'Name Type Status Total Used Available %%\\nsmall dir active 9 8 1 88\\nlarge dir active 9 1 8 11\\naway nfs inactive 0 0 0 0\\n'`,
  pct: `echo "$*" >> '${log}'
case "$*" in
  'status 151') echo 'status: running' ;;
  status*) exit 2 ;;
  *hostname*) echo '169.254.3.4 192.0.2.5 fe80::1' ;;
  *journalctl*) echo '      ABCD-EFGH-2345' ;;
  *dpkg-query*) echo 0.1 ;;
  *'tar --compare'*) [ -n "\${INSTALLED:-}" ] ;;
  *dpkg-deb*) [ -z "\${DAMAGED:-}" ] && echo steward ;;
  *'steward restore') [ -z "\${NO_COPY:-}" ] && echo 'Restored the data. Start Steward again.' ;;
esac`,
}

beforeEach(() => {
  rmSync(log, { force: true })
  mkdirSync(join(folder, 'bin'), { recursive: true })
  for (const [name, text] of Object.entries(programs)) {
    writeFileSync(join(folder, 'bin', name), `#!/bin/sh\n${text}\n`)
    chmodSync(join(folder, 'bin', name), 0o755)
  }
  for (const name of ['steward-lxc_1.tar.zst', 'steward_1.deb']) writeFileSync(join(folder, name), '')
})

function run(script: string, args: readonly string[], env = {}) {
  const { status, stdout, stderr } = spawnSync('sh', [join(scripts, script), ...args], {
    cwd: folder,
    encoding: 'utf8',
    env: { PATH: `${join(folder, 'bin')}:${process.env['PATH']}`, BRIDGE: 'vmbr1', ...env },
  })
  return { status, stdout, stderr, calls: existsSync(log) ? readFileSync(log, 'utf8') : '' }
}

test('install.sh takes the free number and the largest storage, and prints address and code', () => {
  const { status, stdout, calls } = run('install.sh', ['steward-lxc_1.tar.zst'])
  expect(status).toBe(0)
  expect(calls).toMatch(/^create 150 \/\S*\/steward-lxc_1\.tar\.zst .*--rootfs large:4 .*bridge=vmbr1,ip=dhcp/m)
  expect(calls).toContain('start 150')
  expect(stdout).toContain('https://192.0.2.5:8088')
  expect(stdout).toContain('ABCD-EFGH-2345')
})

test.each([
  ['a number that is taken', 'install.sh', [], { CTID: '151' }, 'the number 151 is taken'],
  ['a template that does not exist', 'install.sh', ['none.tar.zst'], {}, 'there is no file none.tar.zst'],
  ['an address without its network', 'install.sh', [], { ADDRESS: '192.0.2.5' }, 'ADDRESS=192.0.2.5/24'],
  ['a container that does not run', 'update.sh', ['150', 'steward_1.deb'], {}, 'container 150 does not run'],
  ['a package that does not exist', 'update.sh', ['151', 'none.deb'], {}, 'name the new package'],
])('%s changes nothing', (_what, script, args, env, reason) => {
  const { status, stderr, calls } = run(script, args, env)
  expect({ status, stderr }).toEqual({ status: 1, stderr: expect.stringContaining(reason) })
  expect(calls).not.toMatch(/^(create|start|push|exec)/m)
})

test('update.sh installs the package in the container, and waits until Steward runs', () => {
  const { status, stdout, calls } = run('update.sh', ['151', 'steward_1.deb'])
  expect({ status, stdout }).toEqual({ status: 0, stdout: expect.stringContaining('Steward 0.1 runs') })
  expect(calls).toMatch(/push 151 steward_1\.deb [^]*dpkg --install [^]*health-check\.mjs/)
})

test('going back restores the data with the later version, before the package is replaced', () => {
  const { status, stdout, calls } = run('update.sh', ['--back', '151', 'steward_1.deb'])
  expect(status).toBe(0)
  expect(stdout).toMatch(/^Restored the data\.$/m)
  expect(calls).toMatch(/systemctl stop steward[^]*steward restore[^]*dpkg --install [^]*systemctl start steward/)
})

test('going back to the package that is installed restores nothing', () => {
  const { status, stderr, calls } = run('update.sh', ['--back', '151', 'steward_1.deb'], { INSTALLED: '1' })
  expect({ status, stderr }).toEqual({ status: 1, stderr: expect.stringContaining('installed already') })
  expect(calls).not.toMatch(/systemctl|steward restore|dpkg --install/)
})

test('without a copy from before an update, Steward is started again and nothing is installed', () => {
  const { status, stderr, calls } = run('update.sh', ['--back', '151', 'steward_1.deb'], { NO_COPY: '1' })
  expect({ status, stderr }).toEqual({ status: 1, stderr: expect.stringContaining('runs again') })
  expect(calls).toContain('systemctl start steward')
  expect(calls).not.toContain('dpkg --install')
})

test('a damaged package is refused before the data is restored', () => {
  const { status, stderr, calls } = run('update.sh', ['--back', '151', 'steward_1.deb'], { DAMAGED: '1' })
  expect({ status, stderr }).toEqual({ status: 1, stderr: expect.stringContaining('is damaged') })
  expect(calls).not.toMatch(/systemctl|steward restore|dpkg --install/)
})
