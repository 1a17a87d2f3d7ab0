import { execFileSync, spawnSync } from 'node:child_process'
import { existsSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join, resolve } from 'node:path'
import { afterAll, beforeAll, beforeEach, describe, expect, test } from 'vitest'
import { findProgram } from '@steward/testing/find-program'
import { sha256, writeChecksums } from './checksums.ts'
import { readNodeScript } from './node-scripts.ts'

const root = join(import.meta.dirname, '../..')
const folder = mkdtempSync(join(tmpdir(), 'steward-lxc-'))
/** The node's home directory and the container's state. Both are cleared before each test. */
const state = join(folder, 'state')
const kept = join(state, 'steward')
afterAll(() => rmSync(folder, { recursive: true, force: true }))

const storage = (name: string, type: string, freeGiB: number, more: object = {}) => ({
  storage: name,
  type,
  avail: freeGiB * 2 ** 30,
  active: 1,
  shared: 0,
  ...more,
})
const storages = [
  storage('nas', 'nfs', 4000, { shared: 1 }),
  storage('local', 'dir', 90),
  storage('thin', 'lvmthin', 20),
  storage('away', 'zfspool', 500, { active: 0 }),
]

/**
 * Stubs for a node's programs: 150 is the next free VMID, 151 is running, and files/ is served as
 * https://files.example.
 */
const programs = {
  id: 'echo 0',
  sleep: ':',
  ping: '[ "$5" = 192.0.2.9 ]',
  openssl: 'echo sha256 Fingerprint=AA:BB',
  dpkg: `[ "$1" != --print-architecture ] || exec echo amd64\nexec ${findProgram('dpkg')} "$@"`,
  'dpkg-query': 'echo "${PVE_CONTAINER:-6.1.10}"',
  ip: `case "$*" in *link*) printf '1: lo: <UP>\\n2: vmbr1: <UP>\\n' ;; *) echo '2: vmbr1 inet 192.0.2.1/24' ;; esac`,
  pveam: '[ "$1 $2" != "list local" ] || echo "local:vztmpl/debian-13-standard_13.1-2_amd64.tar.zst 120MB"',
  pvesh: `case "$*" in *storage*) echo '${JSON.stringify(storages)}' ;; *'vmid 151') exit 2 ;; *resources*) echo '[{"vmid":151}]' ;; *) echo 150 ;; esac`,
  pvesm: 'echo Volid Format Type Size VMID; for id in ${BACKED_UP:-}; do echo "$2:backup/x tar backup 1 $id"; done',
  curl: `to=/dev/stdout
while [ $# -gt 1 ]; do [ "$1" != -o ] || to=$2; shift; done
file=${folder}/files/$(echo "\${1#https://files.example/}" | sed 's/%2B/+/g')
[ -f "$file" ] && if [ $to = /dev/stdout ]; then cat "$file"; else cat "$file" > "$to"; fi`,
  pct: `cd '${state}' && echo "$*" >> calls
case "$*" in
  'status 151') echo 'status: running' ;;
  status*) exit 2 ;;
  start*) [ -z "\${NO_START:-}" ] ;;
  push*) cp "$3" "pushed-$(basename "$4")" ;;
  pull*) cp ../steward_1.deb "$4" ;;
  *'hostname -I') [ ! -e asked ] || printf '192.0.2.5 '; touch asked; echo '169.254.3.4 2001:db8::5 fe80::1' ;;
  *journalctl*) echo '      ABCD-EFGH-2345' ;;
  *dpkg-query*) cat version 2> /dev/null || echo 1 ;;
  *'--status steward') echo "Status: install ok \${PACKAGE_STATE:-installed}" ;;
  *'--install'*) dpkg-deb --field pushed-steward.deb Version > version ;;
  *'cat /usr/share/steward/update.sh') cat '${root}/deploy/lxc/update.sh' ;;
  *'tar --compare'*) [ -n "\${INSTALLED:-}" ] ;;
  *'steward restore') [ -z "\${NO_COPY:-}" ] && echo 'Restored the data. Start Steward again.' ;;
esac`,
}

function write(name: string, text: string | Buffer) {
  mkdirSync(dirname(join(folder, name)), { recursive: true, mode: 0o755 })
  writeFileSync(join(folder, name), text, { mode: 0o755 })
}

function makePackage(name: string, version: string, architecture = 'amd64') {
  const fields = `Version: ${version}\nArchitecture: ${architecture}\nMaintainer: none\nDescription: ${name}\n`
  write('package/DEBIAN/control', `Package: steward\n${fields}`)
  execFileSync('dpkg-deb', ['--nocheck', '-Znone', '--build', 'package', name], { cwd: folder, stdio: 'pipe' })
}

function run(script: string, args: readonly string[], env = {}) {
  const log = join(state, 'calls')
  rmSync(log, { force: true })
  const { status, stdout, stderr } = spawnSync('sh', [resolve(root, 'deploy/lxc', script), ...args], {
    cwd: folder,
    encoding: 'utf8',
    env: { PATH: `${join(folder, 'bin')}:${process.env['PATH']}`, HOME: state, TMPDIR: state, ...env },
  })
  expect(readdirSync(state).filter((name) => /^steward-(install|update)\./.test(name))).toEqual([])
  return { status, stdout, stderr, calls: existsSync(log) ? readFileSync(log, 'utf8') : '' }
}

const installedVersion = () => readFileSync(join(state, 'version'), 'utf8').trim()
const template = 'steward-lxc_1_amd64.tar.zst'
const wrongChecksum = '0'.repeat(64)

describe.skipIf(findProgram('dpkg-deb') === null)('on a Proxmox VE node', () => {
  beforeAll(() => {
    for (const [name, text] of Object.entries(programs)) write(`bin/${name}`, `#!/bin/sh\n${text}\n`)
    write('rootfs/usr/lib/steward/steward', '')
    // tar recognises the format by the content, so the test needs no zstd.
    execFileSync('tar', ['-czf', template, '-C', 'rootfs', '.'], { cwd: folder })
    makePackage('steward_1.deb', '1')
    makePackage('steward_2.deb', '2')
    makePackage('rebuilt_1.deb', '1')
    makePackage('arm.deb', '2', 'arm64')
    write('cut.deb', readFileSync(join(folder, 'steward_2.deb')).subarray(0, 200))
    for (const name of ['steward_2.deb', 'unlisted.deb'])
      write(`files/${name}`, readFileSync(join(folder, 'steward_2.deb')))
    write('files/SHA256SUMS', `${sha256(readFileSync(join(folder, 'steward_2.deb')))}  steward_2.deb\n`)
  })
  beforeEach(() => {
    rmSync(state, { recursive: true, force: true })
    mkdirSync(state)
  })

  test('install.sh prefers local storage with snapshots and IPv4, and passes the node on to the set-up', () => {
    const { status, stdout, stderr, calls } = run('install.sh', [])
    expect({ status, stderr }).toEqual({ status: 0, stderr: '' })
    expect(calls).toMatch(/^create 150 \/\S*\/steward-lxc_1_amd64\.tar\.zst .*--rootfs thin:4 .*bridge=vmbr1,ip=dhcp/m)
    expect(readFileSync(join(state, 'pushed-setup.conf'), 'utf8')).toContain(
      'STEWARD_SETUP_ADDRESS=192.0.2.1:8006 STEWARD_SETUP_FINGERPRINT=AA:BB',
    )
    expect(stdout).toContain('https://192.0.2.5:8088')
    expect(stdout).toContain('ABCD-EFGH-2345')
    expect(existsSync(/Update later with: sh (\S+)/.exec(stdout)?.[1] ?? '')).toBe(true)
  })

  test('a downloaded package goes into the Debian template, on a local storage that has enough space', () => {
    const { status, calls } = run('install.sh', ['https://files.example/steward_2.deb'], { DISK: '30' })
    expect(status).toBe(0)
    expect(calls).toMatch(/^create 150 local:vztmpl\/debian-13-standard_\S+ .*--rootfs local:30 /m)
    expect(installedVersion()).toBe('2')
  })

  test('install.sh skips VMIDs that have backups, and warns of a chosen one', () => {
    expect(run('install.sh', [template], { BACKED_UP: '150 152' }).calls).toMatch(/^create 153 /m)
    const { calls, stderr } = run('install.sh', [template], { BACKED_UP: '150', CTID: '150' })
    expect(calls).toMatch(/^create 150 /m)
    expect(stderr).toContain('still refer to 150')
  })

  test('the container is removed if the installation fails', () => {
    const { status, stderr, calls } = run('install.sh', [template], { NO_START: '1' })
    expect({ status, stderr }).toEqual({ status: 1, stderr: expect.stringContaining('was removed again') })
    expect(calls).toMatch(/^destroy 150 /m)
  })

  test.each([
    ['a number that is taken', [], { CTID: '151' }, 'the number 151 is taken'],
    ['PVE 9 before Debian 13.1', [], { PVE_CONTAINER: '6.0.9' }, 'needs 6.0.10. Update the node'],
    ['PVE 8 before Debian 13.1', [], { PVE_CONTAINER: '5.3.0' }, 'needs 5.3.1. Update the node'],
    ['an unknown bridge', [], { BRIDGE: 'vmbr7' }, 'no bridge vmbr7'],
    ['an inactive storage', [], { STORAGE: 'away' }, 'These are: thin local nas'],
    ['a storage that is too small', [], { STORAGE: 'thin', DISK: '30' }, 'the disk needs 30 GiB'],
    ['an address without its network', [], { ADDRESS: '192.0.2.5' }, 'ADDRESS=192.0.2.5/24'],
    ['an address that is in use', [], { ADDRESS: '192.0.2.9/24' }, 'already has the address'],
    ['a missing file', ['none.tar.zst'], {}, 'there is no file none.tar.zst'],
    ['a package for another architecture', ['arm.deb'], {}, 'is for arm64, and this node is amd64'],
    ['a damaged package', ['cut.deb'], {}, 'is damaged'],
    ['a wrong checksum', [template, wrongChecksum], {}, `not ${wrongChecksum}`],
    ['a download without a checksum', ['https://files.example/unlisted.deb'], {}, 'Add its checksum'],
    ['a download that does not exist', ['https://files.example/none.deb'], {}, 'cannot download'],
    ['a directory without the sources', ['files'], {}, "not a copy of Steward's sources"],
    ['sources without internet', [root], {}, 'the build needs the internet'],
  ])('install.sh refuses %s before it creates anything', (_what, args, env, reason) => {
    const { status, stderr, calls } = run('install.sh', args, env)
    expect({ status, stderr, calls }).toEqual({ status: 1, stderr: expect.stringContaining(reason), calls: '' })
  })

  test('the first update can be rolled back with the printed command, which restores the data first', () => {
    run('install.sh', [template])
    const updated = run('update.sh', ['151', 'https://files.example/steward_2.deb'])
    expect(updated.stdout).toContain(`Steward 2 runs. Go back with: sh ${kept}/update.sh --back 151`)
    // Repeating the same update keeps the package for the downgrade.
    expect(run('update.sh', ['151', 'steward_2.deb']).status).toBe(0)

    const { status, stdout, calls } = run('update.sh', ['--back', '151'])
    expect({ status, version: installedVersion() }).toEqual({ status: 0, version: '1' })
    expect(stdout).toMatch(/^Restored the data\.$/m)
    expect(calls).toMatch(/systemctl stop steward[^]*steward restore[^]*--install [^]*systemctl start steward/)
  })

  test('a published update.sh installs the latest release once, or again if that was interrupted', () => {
    const latest = 'files/releases/latest/download'
    const script = join(folder, latest, 'update.sh')
    write(
      `${latest}/update.sh`,
      readNodeScript('update.sh', { version: '1', stamp: '1', repository: 'https://files.example' }),
    )
    expect(run(script, ['151']).stderr).toContain('Without internet, name a package')
    const publish = (architecture: string) => {
      makePackage(`${latest}/steward_3+1_${architecture}.deb`, '3+1', architecture)
      writeChecksums(join(folder, latest))
    }
    publish('arm64')
    expect(run(script, ['151']).stderr).toContain('has no package for amd64')
    publish('amd64')
    expect(run(script, ['151']).stdout).toContain('Steward 3+1 runs.')
    expect(run(script, ['151'])).toMatchObject({ status: 0, stdout: 'Steward 3+1 is up to date.\n' })
    expect(run(script, ['151'], { PACKAGE_STATE: 'unpacked' }).calls).toContain('--install')
  })

  test('another build with the same version does not overwrite the package kept for a rollback', () => {
    run('install.sh', [template])
    expect(run('update.sh', ['151', 'rebuilt_1.deb']).status).toBe(0)
    expect(readFileSync(join(kept, 'previous-151.deb'))).toEqual(readFileSync(join(folder, 'steward_1.deb')))
  })

  test('a kept package is found by its name alone', () => {
    run('install.sh', [template])
    run('update.sh', ['151', 'steward_2.deb'])
    expect(run('update.sh', ['--back', '151', 'steward_1_amd64.deb']).status).toBe(0)
  })

  test.each([
    ['a container that does not run', ['150', 'steward_2.deb'], {}, 'container 150 does not run'],
    ['to guess a package if none is published', ['151'], {}, 'name the new package'],
    ['a missing file', ['151', 'none.deb'], {}, 'there is no file none.deb'],
    ['a wrong checksum', ['151', 'steward_2.deb', wrongChecksum], {}, `not ${wrongChecksum}`],
    ['an older version without --back', ['151', 'steward_1.deb'], {}, 'older than the installed 2'],
    ['going back without a kept package', ['--back', '151'], {}, 'no earlier package'],
    ['going back to a damaged package', ['--back', '151', 'cut.deb'], {}, 'is damaged'],
    [
      'going back to the installed package',
      ['--back', '151', 'steward_2.deb'],
      { INSTALLED: '1' },
      'installed already',
    ],
  ])('update.sh refuses %s and changes nothing', (_what, args, env, reason) => {
    writeFileSync(join(state, 'version'), '2\n')
    const { status, stderr, calls } = run('update.sh', args, env)
    expect({ status, stderr }).toEqual({ status: 1, stderr: expect.stringContaining(reason) })
    expect(calls).not.toMatch(/systemctl|steward restore|--install/)
  })

  test('without a copy from before an update, Steward is started again and nothing is installed', () => {
    const { status, stderr, calls } = run('update.sh', ['--back', '151', 'steward_1.deb'], { NO_COPY: '1' })
    expect({ status, stderr }).toEqual({ status: 1, stderr: expect.stringContaining('runs again') })
    expect(calls).toContain('systemctl start steward')
    expect(calls).not.toContain('--install')
  })
})
