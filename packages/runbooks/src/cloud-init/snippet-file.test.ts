import { expect, test } from 'vitest'
import { parse } from 'yaml'
import type { CustomSettings } from './fields.ts'
import { buildSnippet } from './snippet-file.ts'

const build = (settings: Partial<CustomSettings>) => buildSnippet({ agent: false, ...settings })
const configOf = async (settings: Partial<CustomSettings>) =>
  parse((await build(settings)).file?.content ?? '', { version: '1.1' })

test('the lists of the fields, the agent and the YAML are joined in one file', async () => {
  const yaml = '#cloud-config\r\npackages: [vim]\r\nruncmd:\r\n  - [touch, /a]\r\nssh_pwauth: no'
  const commands = 'if true; then\n  echo "a: b" # 注释\nfi'
  expect(await configOf({ agent: true, yaml, commands, packages: 'git，yes 0755', timezone: 'Asia/Kolkata' })).toEqual({
    packages: ['vim', 'qemu-guest-agent', 'git', 'yes', '0755'],
    runcmd: [['touch', '/a'], expect.stringContaining('enable qemu'), expect.stringContaining('start qemu'), commands],
    ssh_pwauth: false,
    timezone: 'Asia/Kolkata',
  })
})

test.each(['.', '08', '0644', '1e3', '1.10', '1_000', '12:30', '2026-1-2', '12345678901234567890'])(
  'the value %s is written as it was typed',
  async (value) => {
    const { file } = await build({ agent: true, yaml: `runcmd:\n  - [cp, /a, ${value}]\ngroups:\n  - ${value}` })
    expect(file?.content).toContain(`[ cp, /a, ${value} ]`)
    expect(file?.content).toContain(`groups:\n  - ${value}\n`)
  },
)

test('a file starts with the header, and other content gets another name', async () => {
  const [first, same, other] = await Promise.all(['git', ' git ', 'vim'].map((packages) => build({ packages })))
  expect(first?.file?.content).toBe('#cloud-config\npackages:\n  - git\n')
  expect(first?.file?.name).toBe(same?.file?.name)
  expect(first?.file?.name).not.toBe(other?.file?.name)
})

test.each([
  ['https://mirrors.ustc.edu.cn/debian/', 'https://mirrors.ustc.edu.cn/debian-security'],
  ['https://mirror.example/debian', 'http://security.debian.org/debian-security'],
  ['https://mirror.example/ubuntu', 'https://mirror.example/ubuntu'],
])('with the package mirror %s, security updates come from %s', async (packageMirror, uri) => {
  expect((await configOf({ packageMirror })).apt).toMatchObject({ preserve_sources_list: false, security: [{ uri }] })
})

test.each([
  [{ yaml: 'a: [1' }, 'syntax'],
  [{ yaml: 'a: 1\na: 2' }, 'syntax'],
  [{ yaml: 'a: *nowhere' }, 'syntax'],
  [{ yaml: 'a: 1\n---\nb: 2' }, 'syntax'],
  [{ yaml: '#!/bin/sh\nls' }, 'not-config'],
  [{ yaml: '- git' }, 'not-config'],
  [{ yaml: '# nothing' }, 'not-config'],
  [{ yaml: 'packages: git' }, 'needs-list'],
  [{ yaml: 'apt: fast' }, 'needs-map'],
  [{ yaml: 'runcmd:\n  - echo a: b' }, 'needs-quotes'],
  [{ yaml: 'timezone: UTC', timezone: 'UTC' }, 'twice'],
  [{ timezone: 'europe/berlin' }, 'timezone-rule'],
  [{ timezone: 'Mars/Base' }, 'timezone-rule'],
  [{ commands: 'echo -----BEGIN OPENSSH PRIVATE KEY-----' }, 'private-key'],
  [{ yaml: 'locale: C # \u001B' }, 'control'],
])('%j is refused: %s', async (settings, key) => {
  expect(await build(settings)).toMatchObject({ file: null, problem: { key: `snippet.${key}` } })
})

test.each([
  ['pakages: [git]', 'vendor', ['snippet.unknown-keys']],
  ['manage_etc_hosts: false', 'vendor', ['snippet.overridden']],
  ['manage_etc_hosts: false', 'user', ['snippet.no-login']],
  ['password: abc', 'user', ['snippet.secret']],
  ['users: [{ name: lena, lock_passwd: true }]', 'user', []],
] as const)('%j as %s data gets the warnings %j', async (yaml, yamlAs, keys) => {
  expect((await build({ yaml, yamlAs })).warnings.map(({ key }) => key)).toEqual(keys)
})

test('warns of a secret in the commands too', async () => {
  const { warnings } = await buildSnippet({ agent: false, commands: 'vpn up --authkey=abc' })
  expect(warnings.map(({ key }) => key)).toEqual(['snippet.secret'])
})
