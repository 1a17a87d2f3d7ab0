import { createHash } from 'node:crypto'
import { rmSync, statSync } from 'node:fs'
import { parsePackagePreview, parseTemperatures, parseUpgradeState } from '@steward/runbooks'
import { afterEach, beforeEach, describe, expect, test } from 'vitest'
import { fakeNode, type FakeNode } from './testing/node.ts'

let node: FakeNode
beforeEach(() => {
  node = fakeNode()
})
afterEach(() => node.remove())
const sha256 = (text: string) => createHash('sha256').update(text).digest('hex')

describe('a list of package sources', () => {
  const file = '/etc/apt/sources.list.d/pve.sources'
  const former = 'URIs: http://download.proxmox.com/debian/pve\n'
  const text = `# near by
Types: deb deb-src
URIs: https://mirrors.example.org/proxmox/debian/pve
Suites: trixie
Components: pve-no-subscription
Signed-By: /usr/share/keyrings/proxmox-archive-keyring.gpg
Enabled: yes
`
  const replace = (path: string, digest: string, content: string) =>
    node.send({ name: 'apt-sources-replace', file: path, digest, content })

  test('is read and replaced, and the earlier file is kept', () => {
    expect(node.send({ name: 'apt-sources-read', file }).out).toBe(former)
    expect(replace(file, sha256(former), text)).toEqual({ status: 0, out: 'replaced\n', err: '' })
    expect([node.read(file), node.read(`${file}.bak`)]).toEqual([text, former])
    expect(statSync(`${node.root}${file}`).mode & 0o777).toBe(0o644)
    expect(replace(file, sha256(former), text).err).toContain('changed meanwhile')
  })

  test('may be new, or in the older format', () => {
    const list = '/etc/apt/sources.list'
    const line =
      'deb [signed-by=/usr/share/keyrings/debian-archive-keyring.gpg] http://deb.debian.org/debian trixie main contrib\n'
    expect(replace(list, 'none', line).status).toBe(0)
    expect(node.read(list)).toBe(line)
    expect(node.has(`${list}.bak`)).toBe(false)
  })
})

describe('an upgrade of packages', () => {
  const plan = [
    'Inst pve-manager [9.0.3] (9.0.6 Proxmox:13/stable [all])',
    'Inst proxmox-kernel-6.14.11-1-pve (6.14.11-1 Proxmox:13/stable [amd64])',
    'Remv old-lib [1.0]',
  ]
  const log = '/var/log/steward-upgrade.log'
  const plans = (lines: readonly string[], more = '') =>
    node.program(
      'apt-get',
      `case "$*" in *-s*) printf '%s\\n' 'Reading package lists...' ${lines.map((line) => `'${line}'`).join(' ')} 'Conf x' ;; *-y*) ${more || 'echo upgraded; env >&2'} ;; esac`,
    )
  const preview = () => parsePackagePreview(node.send({ name: 'packages-preview' }).out)
  const upgrade = (digest: string | null) => node.send({ name: 'packages-upgrade', digest: digest ?? '' })
  const state = () => parseUpgradeState(node.send({ name: 'packages-state' }).out)
  beforeEach(() => {
    plans(plan)
    // Like systemd: with another parent and its own environment, and without waiting.
    node.program('systemd-run', 'while case $1 in --*) true ;; *) false ;; esac; do shift; done; env -i "$@" || true')
    node.program('systemctl', 'exit 3')
    node.program('uname', 'case ${1-} in -r) echo 6.14.8-2-pve ;; *) echo attic ;; esac')
  })

  test('is shown with the packages that it installs and removes, after the lists were refreshed', () => {
    expect(preview()).toEqual({
      changes: [
        { name: 'pve-manager', from: '9.0.3', to: '9.0.6' },
        { name: 'proxmox-kernel-6.14.11-1-pve', from: null, to: '6.14.11-1' },
        { name: 'old-lib', from: '1.0', to: null },
      ],
      digest: expect.stringMatching(/^[0-9a-f]{64}$/),
    })
    expect(node.calls()[0]).toBe('apt-get -q -o APT::Update::Error-Mode=any update')
  })

  test('runs as it was shown, asks no questions, keeps changed files, and reports its result', () => {
    expect(state()).toMatchObject({ state: 'none', status: null, digest: null, log: [] })
    const { digest } = preview()
    expect(upgrade(digest)).toEqual({ status: 0, out: 'started\n', err: '' })
    expect(node.calls().some((call) => call.startsWith('systemd-run --quiet --collect --unit=steward-upgrade '))).toBe(
      true,
    )
    const run = node.calls().find((call) => / -y /.test(call))
    expect(run).toContain('Dpkg::Options::=--force-confdef -o Dpkg::Options::=--force-confold dist-upgrade')
    const ended = state()
    expect(ended).toMatchObject({ state: 'ended', status: 0, digest })
    expect(ended?.log).toEqual(expect.arrayContaining(['upgraded', 'DEBIAN_FRONTEND=noninteractive', 'ended with 0']))
    expect(node.syslog()).toContain('ended with 0: packages upgrade')
  })

  test('does not begin if other packages would change', () => {
    const { digest } = preview()
    plans([...plan, 'Inst late [1] (2 x [all])'])
    expect(upgrade(digest).err).toContain('not as they were shown')
    expect(node.calls().join('\n')).not.toMatch(/systemd-run| -y /)
  })

  test('does not continue if other packages would change by then', () => {
    const { digest } = preview()
    node.program('systemd-run', `touch ${node.root}/late; while [ "\${1#--}" != "$1" ]; do shift; done; "$@" || true`)
    node.program(
      'apt-get',
      `case "$*" in *-s*) [ -e ${node.root}/late ] && echo 'Inst late'; printf '%s\\n' ${plan.map((line) => `'${line}'`).join(' ')} ;; esac`,
    )
    upgrade(digest)
    expect(state()).toMatchObject({ state: 'ended', status: 1 })
    expect(node.calls().join('\n')).not.toContain(' -y ')
  })

  test('never removes proxmox-ve', () => {
    plans([...plan, 'Remv proxmox-ve [9.0.0]'])
    expect(upgrade(preview().digest).err).toContain('would remove proxmox-ve')
    expect(node.calls().join('\n')).not.toMatch(/systemd-run| -y /)
  })

  test('runs only once at a time', () => {
    const { digest } = preview()
    node.program('systemctl', 'exit 0')
    expect(upgrade(digest).err).toContain('an upgrade is running')
    expect(state()?.state).toBe('running')
  })

  test('reports a failure or an interruption', () => {
    plans(plan, 'echo "E: no space left" >&2; exit 100')
    upgrade(preview().digest)
    expect(state()).toMatchObject({ state: 'ended', status: 100 })
    expect(state()?.log).toContain('E: no space left')
    node.write(log, `digest ${'0'.repeat(64)}\nUnpacking pve-manager\n`)
    expect(state()).toMatchObject({ state: 'cut-off', status: null, log: ['Unpacking pve-manager'] })
  })

  test('cannot be shown if the lists cannot be refreshed or APT finds no solution', () => {
    node.program('apt-get', 'echo "E: Failed to fetch https://enterprise.proxmox.com 401"; exit 100')
    const refused = node.send({ name: 'packages-preview' })
    expect(refused).toMatchObject({ status: 1, out: expect.stringContaining('401') })
    expect(parsePackagePreview(refused.out)).toEqual({ changes: [], digest: null })
    node.program('apt-get', 'case "$*" in *-s*) echo "E: Unmet dependencies"; exit 100 ;; esac')
    expect(node.send({ name: 'packages-preview' }).out).toContain('Unmet dependencies')
  })

  test('asks for a reboot if another kernel would start', () => {
    const wanted = () => state()?.rebootWanted
    expect(wanted()).toBeNull()
    node.write('/boot/vmlinuz-6.14.8-2-pve', '')
    expect(wanted()).toBe(false)
    node.write('/boot/vmlinuz-6.14.11-1-pve', '')
    expect(wanted()).toBe(true)
    node.write('/etc/kernel/proxmox-boot-pin', '6.14.8-2-pve\n')
    expect(wanted()).toBe(false)
    node.write('/run/reboot-required', '')
    expect(wanted()).toBe(true)
  })
})

describe('temperatures', () => {
  const chip = '/sys/class/hwmon/hwmon'

  test('are listed by chip and sensor, without sleeping sensors', () => {
    node.write(`${chip}1/name`, 'nvme\n')
    node.write(`${chip}1/temp1_input`, '38850\n')
    node.write(`${chip}0/name`, 'coretemp\n')
    node.write(`${chip}0/temp1_label`, 'Package id 0\n')
    node.write(`${chip}0/temp1_input`, '45000\n')
    node.write(`${chip}0/temp10_input`, '-1000\n')
    node.write(`${chip}0/temp2_input`, '')
    node.write(`${chip}0/fan1_input`, '900\n')
    const { status, out } = node.send({ name: 'temperatures' })
    expect(status).toBe(0)
    expect(parseTemperatures(out)).toEqual([
      { chip: 'coretemp', label: 'Package id 0', celsius: 45 },
      { chip: 'coretemp', label: null, celsius: -1 },
      { chip: 'nvme', label: null, celsius: 38.85 },
    ])
  })

  test('are missing without a sensor', () => {
    rmSync(`${node.root}/sys`, { recursive: true, force: true })
    expect(node.send({ name: 'temperatures' })).toEqual({ status: 0, out: '', err: '' })
  })
})
