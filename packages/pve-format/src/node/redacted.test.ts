import { expect, test } from 'vitest'
import { fillRedacted, missingSecretsOf, withoutRedacted } from './redacted.ts'

const fileWith = (note: string, password: string, memory = 512) =>
  `#token=${note}\nmemory: ${memory}\nlxc.environment.runtime: DB=redis://u:${password}@db\nlxc.environment.runtime: TZ=UTC\n`
const hidden = fileWith('<redacted>', '<redacted>')
const whole = fileWith('abc', 'new')
const isExact = (file: string) => file === whole

test.each<[string, string[], string]>([
  ['a version with other settings', [fileWith('abc', 'new', 256)], whole],
  ['the version that fits the digest', [fileWith('abc', 'old'), whole], whole],
  ['several versions', [fileWith('abc', '<redacted>'), fileWith('<redacted>', 'new')], whole],
  ['no version whose values have changed since', [fileWith('abc', 'old')], hidden],
  ['no line of another variable', [whole.replace('DB=', 'CACHE=')], fileWith('abc', '<redacted>')],
  ['nothing', [], hidden],
])('redacted lines come from %s', (_, sources, expected) => {
  expect(fillRedacted(hidden, sources, isExact)).toBe(expected)
})

test('without a digest, the first version wins', () => {
  expect(fillRedacted(hidden, [fileWith('abc', 'old'), whole])).toBe(fileWith('abc', 'old'))
})

test('equal lines keep their order, and a snapshot has its own value or else the current one', () => {
  const file = (...values: string[]) =>
    `#pass=${values[0]}\n#pass=${values[1]}\ncipassword: ${values[2]}\n\n[a]\ncipassword: ${values[3]}\n`
  const source = file('1', '2', '3', '4')
  const withNewSnapshot = `${file(...Array<string>(4).fill('<redacted>'))}\n[b]\ncipassword: <redacted>\n`
  expect(fillRedacted(withNewSnapshot, [source], () => false)).toBe(`${source}\n[b]\ncipassword: 3\n`)
})

test('what stays unknown is named, and never written', () => {
  const file = `${hidden}lxc.mount.entry: a\nlxc.mount.entry: pass=<redacted>\n\n[a]\ncipassword: <redacted>\n`
  expect(missingSecretsOf(file)).toEqual([
    { name: 'DB', lines: 1 },
    { name: 'lxc.mount.entry', lines: 2 },
  ])
  expect(withoutRedacted(file)).toBe(
    '#token=********\nmemory: 512\nlxc.environment.runtime: TZ=UTC\nlxc.mount.entry: a\n\n[a]\n',
  )
})
