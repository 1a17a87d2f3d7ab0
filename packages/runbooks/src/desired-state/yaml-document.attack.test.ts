import { expect, test } from 'vitest'
import { parseGuestDocument } from './yaml-document.ts'

const keysOf = (text: string) => parseGuestDocument(text).wrong.map(({ says }) => says.key)

test('aliases that expand beyond the document are refused and never followed', () => {
  const bomb = [
    'a: &a [x, x]',
    ...Array.from(
      { length: 30 },
      (_, at) => `b${at}: &b${at} [*${at ? `b${at - 1}` : 'a'}, *${at ? `b${at - 1}` : 'a'}]`,
    ),
  ]
  expect(new Set(keysOf(bomb.join('\n')))).toEqual(new Set(['wanted.alias']))
  expect(keysOf('guests:\n  101: &x\n    <<: *x\n')).toContain('wanted.alias')
  expect(keysOf(`a: &a ${'x'.repeat(10_000)}\nb: [${'*a, '.repeat(100)}]`)).toEqual(['wanted.alias'])
  expect(keysOf('guests:\n  101:\n    <<: {__proto__: {cores: 2}}\n')).toEqual(['wanted.unknown'])
})

test('excessive nesting and oversized documents are refused with a message', () => {
  expect(keysOf('['.repeat(200_000)).length).toBeGreaterThan(0)
  expect(keysOf('{a: '.repeat(50_000)).length).toBeGreaterThan(0)
  expect(keysOf('a'.repeat(700_000))).toEqual(['wanted.long'])
})

test('tags make nothing but text, and no key reaches the prototype', () => {
  expect(keysOf('guests:\n  101:\n    name: !!js/function "x"\n')).not.toEqual([])
  expect(keysOf('guests:\n  101:\n    __proto__: {polluted: yes}\n')).toEqual(['wanted.unknown'])
  expect(keysOf('__proto__: {guests: {}}\nguests:\n  101: {}\n')).toEqual(['wanted.unknown'])
  expect(Object.hasOwn(Object.prototype, 'polluted')).toBe(false)
})

test('a value cannot bring another option into its line', () => {
  expect(keysOf('guests:\n  101:\n    networks:\n      net0: {bridge: "vmbr0,link_down=1"}\n')).toEqual(['rule.wrong'])
  expect(keysOf('guests:\n  101:\n    disks:\n      scsi1: {storage: "nas:0,import-from=x", size: 1G}\n')).toEqual([
    'rule.wrong',
  ])
  expect(keysOf('guests:\n  101:\n    cdroms:\n      ide2: "/dev/sda"\n')).toEqual(['wanted.iso'])
})
