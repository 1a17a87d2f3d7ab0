import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { hasMaskedCloudInit, maskGuestSecrets } from './guest-secrets.ts'

test.each<object | string>([
  { runs: [{ input: { yaml: 'a: hunter2', commands: 'join hunter2' } }] },
  { name: 'steward-settings-1.yaml', content: '#cloud-config\nruncmd: [hunter2]\n' },
  String.raw`printf %b '#cloud-config\na: hunter2 steward-guest-agent.yaml' > file`,
  { env: 'A=hunter2' },
  { what: 'env', from: 'A=hunter2', to: null },
  { key: 'args', pending: '-spice password=hunter2' },
  { entrypoint: 'app --token hunter2' },
  { lxc: [['lxc.environment.runtime', 'A=hunter2']] },
  { shell: ['pct', 'set', '101', '--env', 'A=hunter2'] },
  "pct set 101 --entrypoint app --env 'A=hunter2'",
  'PUT /config args=-spice+password%3Dhunter2&cores=2',
  'PUT /config cores=2&env=A%3Dhunter2',
  'cores: 2\nargs: -object secret,data=hunter2\n',
  String.raw`printf %b 'cores: 2\nenv: A=hunter2\n'`,
  { before: { env: 'A=b\0B=hunter2' }, words: "invalid value 'B=hunter2'" },
])('masks the secret in %j', (value) => {
  expect(JSON.stringify(maskGuestSecrets(value))).not.toContain('hunter2')
})

test.each<object | string>([
  { args: '-cpu host', yaml: '' },
  { commands: ['qm start 101'], keys: ['env', 'memory'] },
  { key: 'env', name: 'web' },
  { key: 'disk.run-inside', params: { commands: 'resize2fs /dev/sda1' } },
  { name: 'steward-guest-agent.yaml', content: '#cloud-config\npackages: [qemu-guest-agent]\n' },
  String.raw`test ! -e steward-guest-agent.yaml && printf %b '#cloud-config\npackages: []'`,
  'pct set 101 --delete env',
])('keeps %j', (value) => {
  expect(maskGuestSecrets(value)).toBe(value)
})

test('masks a value that only its source names', () => {
  expect(maskGuestSecrets('bad: A=hunter2', { env: 'A=hunter2' })).toBe('bad: ********')
})

test('recognises a masked input', () => {
  const input = { runs: [{ commands: 'join' }] }
  expect([input, maskGuestSecrets(input)].map(hasMaskedCloudInit)).toEqual([false, true])
})

test('finds a secret beside any other data', async () => {
  const property = fc.property(fc.jsonValue(), fc.string(), (other, text) => {
    const value = [other, { env: `${text}hunter2` }, `${text}#cloud-config\n${text}hunter2`]
    expect(JSON.stringify(maskGuestSecrets(value))).not.toContain('hunter2')
  })
  await fc.assert(property, { seed: 1 })
})
