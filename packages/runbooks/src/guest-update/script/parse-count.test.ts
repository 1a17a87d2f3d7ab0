import { describe, expect, test } from 'vitest'
import { parseUpdateCount } from './parse-count.ts'
import { recorded } from './testing/recorded.ts'

const change = (name: string, from: string | null, to: string, isSecurity: boolean | null) => ({
  name,
  from,
  to,
  isSecurity,
})
const section = (name: string, text: string) => `@${name}\n${text.replaceAll(/^/gm, '|')}\n`
const count = (manager: string, plan: string, more = '') =>
  parseUpdateCount(
    `@steward count\n@manager ${manager}\n@digest ${'a'.repeat(64)}\n${section('plan', plan)}${more}@end`,
  )

describe('recorded output', () => {
  test('apt marks security fixes by origin, not by name', () => {
    expect(parseUpdateCount(recorded.apt)).toEqual({
      kind: 'counted',
      system: { id: 'debian', name: 'Debian 13' },
      manager: 'apt',
      packages: [
        change('demo-security-helper', null, '1.6', false),
        change('demo-tool', '1.4', '1.7', false),
        change('demo-web', '1.1', '1.8', true),
      ],
      removals: ['demo-old'],
      held: ['demo-held'],
      newRelease: null,
      needsReboot: false,
      digest: '5c8bdd733d0300dbe47bc3f25f260667a88446d75a9c2707fdd43fbed38159ac',
    })
    expect(parseUpdateCount(recorded.aptInVm)).toMatchObject({ packages: { length: 2 }, needsReboot: false })
  })

  test.each([
    ['aptLocked', 'locked', 'held by process 918'],
    ['aptChangedOrigin', 'repository-changed', "changed its 'Origin' value"],
    ['aptUnreachable', 'refresh', 'Failed to fetch'],
    ['aptHalfInstalled', 'interrupted', 'demo-web is not fully installed'],
    ['aptInterrupted', 'interrupted', 'dpkg --configure -a'],
  ] as const)('%s is a failure', (name, reason, words) => {
    expect(parseUpdateCount(recorded[name])).toMatchObject({
      kind: 'failed',
      reason,
      words: expect.stringContaining(words),
    })
  })

  test.each([
    ['dnf', '1:1.1-1', 5, true],
    ['zypper', '1:1.1-1', 5, true],
    ['pacman', '1.1-1', 4, null],
  ] as const)('%s lists new, replaced and held packages', (manager, to, length, isSecurity) => {
    const parsed = parseUpdateCount(recorded[manager])
    expect(parsed).toMatchObject({ manager, packages: { length }, removals: ['oldname'], held: ['pinned'] })
    expect(parsed).toMatchObject({
      packages: expect.arrayContaining([
        change('tls', '1.0-1', to, isSecurity),
        change('web', '1.0-1', '1.1-1', isSecurity && false),
        change('helper', null, '2.0-1', isSecurity && false),
      ]),
    })
  })

  test('a package that dnf skips is no update', () => {
    expect(parseUpdateCount(recorded.dnfOnlySkipped)).toMatchObject({ packages: [], held: ['pinned'] })
  })
})

test('dnf’s old kernels and replaced versions are no removals', () => {
  const table = ` Package Arch Version Repository Size
Removing:
 kernel x86_64 6.16.3-200.fc42 updates 0.0 B
Upgrading:
 curl x86_64 0:8.11.1-6.fc42 updates 450.0 KiB
 replacing curl x86_64 8.11.1-5.fc42 updates 450.0 KiB
Installing:
 kernel x86_64 6.17.1-200.fc42 updates 0.0 B
Skipping packages with conflicts:
(add '--best --allowerasing' to command line to force their upgrade):
 mesa x86_64 25.1-1.fc42 updates 1.0 MiB`
  expect(count('dnf', table)).toMatchObject({
    packages: [change('curl', null, '8.11.1-6.fc42', null), change('kernel', null, '6.17.1-200.fc42', null)],
    removals: [],
    held: ['mesa'],
  })
})

test('apk’s changes are read', () => {
  const plan = 'Installing libfoo2 (2.0-r0)\nPurging libfoo1 (1.0-r3)\nUpgrading musl@edge (1.2.5-r9 -> 1.2.5-r10)'
  const newer = section('held', 'Installed: Available:\nmusl-1.2.5-r9 < 1.2.5-r10\nphp83-fpm-8.3.1-r0 < 8.3.2-r0')
  expect(count('apk', plan, newer)).toMatchObject({
    packages: [change('libfoo2', null, '2.0-r0', null), change('musl', '1.2.5-r9', '1.2.5-r10', null)],
    removals: ['libfoo1'],
    held: ['php83-fpm'],
  })
})

test.each(['apt', 'dnf', 'zypper', 'apk', 'pacman'])('an unknown line of %s is not skipped', (manager) => {
  expect(count(manager, ' what')).toMatchObject({ kind: 'failed', reason: 'unreadable' })
})

test.each([
  ['debian', '12', 'apt', 'Inst base-files [12.4+deb12u5] (13.8 Debian:13.1/stable [amd64])', 'debian 13'],
  ['debian', '13', 'apt', 'Inst base-files [13.8] (13.8+deb13u1 Debian:13.1/stable [amd64])', null],
  ['ubuntu', '22.04', 'apt', 'Inst base-files [12ubuntu4] (13ubuntu10 Ubuntu:24.04/noble [amd64])', 'ubuntu 24.04'],
  ['ubuntu', '24.04', 'apt', 'Inst base-files [13ubuntu10] (13ubuntu10.1 Ubuntu:24.04/noble-updates [amd64])', null],
  ['alpine', '3.21.4', 'apk', 'Upgrading alpine-release (3.21.4-r0 -> 3.22.1-r0)', 'alpine 3.22'],
  ['alpine', '3.22.0', 'apk', 'Upgrading alpine-release (3.22.0-r0 -> 3.22.1-r0)', null],
  ['rocky', '9.5', 'dnf', 'Upgrading:\n rocky-release noarch 9.6-1.el9 baseos 23 k', null],
  ['fedora', '41', 'dnf', 'Upgrading:\n fedora-release-common noarch 42-27 fedora 23 k', 'fedora 42'],
])('a change of release is noticed: %s %s, %s, %s', (id, version, manager, plan, newRelease) => {
  expect(count(manager, plan, section('system', `ID=${id}\nVERSION_ID="${version}"`))).toMatchObject({ newRelease })
})

test.each([
  ['6.12.9+deb13-amd64', '6.12.9+deb13-amd64\n6.12.48+deb13-amd64', true],
  ['6.12.48+deb13-amd64', '6.12.9+deb13-amd64\n6.12.48+deb13-amd64', false],
  ['6.8.0-45-generic', '6.8.0-45-generic\n6.11.0-9-lowlatency', false],
  ['6.12.50-0-virt', '6.12.51-0-virt', true],
  ['6.17.1-arch1-1', '6.17.2-arch2-1', true],
  ['6.12.0-own', '6.12.48+deb13-amd64', null],
])('whether kernel %s needs a reboot beside %j is %s', (running, installed, needsReboot) => {
  expect(count('apt', '', `@kernel ${running}\n${section('kernels', installed)}`)).toMatchObject({ needsReboot })
})

test('SELinux is blamed only for what it can cause', () => {
  const failed = (words: string) =>
    parseUpdateCount(`@steward count\n@confined yes\n@failed refresh\n${section('words', words)}@end`)
  expect(failed('dnf: Permission denied')).toMatchObject({ reason: 'confined' })
  expect(failed('Could not resolve host')).toMatchObject({ reason: 'refresh' })
})
