import { formatRule, fromVersionSettings, parseRule, toVersionSettings } from '@steward/verdicts/firewall'
import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { writesBetween } from './difference.ts'
import { applyWrite, reverseOf, stateBefore, stateIn } from './writes.ts'

const lines = [
  'IN SSH(ACCEPT) # a # b',
  '|IN SSH(ACCEPT) # a # b',
  'IN DROP',
  'OUT REJECT -i net0 -proto udp -dport 53',
  'GROUP web',
]
const rules = fc.array(fc.constantFrom(...lines), { minLength: 1, maxLength: 6 }).map((list) => list.join('\n'))
const settings = fc.record(
  {
    enable: fc.constantFrom('0', '1'),
    policy_in: fc.constantFrom('ACCEPT', 'DROP'),
    rules,
    'group.web': rules.map((list) => `[web] # 网页\n${list}`),
    'alias.Pc': fc.constantFrom('10.0.0.1', '10.0.0.2 # Desk'),
    'ipset.lab': fc.constantFrom('[lab]', '[lab] # Tests\n10.0.0.0/8', '[lab]\n!10.0.0.0/8', '[lab]\nPc'),
  },
  { requiredKeys: [] },
)

test('the writes lead from any version to any other, and their undos back', async () => {
  await fc.assert(
    fc.property(settings, settings, (first, second) => {
      let config = fromVersionSettings(first) ?? {}
      const writes = writesBetween(config, fromVersionSettings(second) ?? {}, second.enable === '1')
      for (const [series, expected] of [
        [writes, second],
        [writes.map(reverseOf).toReversed(), first],
      ] as const) {
        for (const write of series) {
          expect(config).toHaveProperty([write.section])
          expect(stateIn(config[write.section] ?? [], write)).toBe(stateBefore(write))
          // PVE adds a rule nowhere else.
          expect(write.from ? 0 : (write.rule?.newPosition ?? 0)).toBe(0)
          config = applyWrite(config, write)
        }
        expect(toVersionSettings(config)).toEqual(expected)
      }
    }),
    { seed: 1, numRuns: 200 },
  )
})

test.each<[Record<string, string>, Record<string, string>, string]>([
  [
    { rules: 'IN SSH(ACCEPT)\nIN SSH(DROP)' },
    { rules: 'IN Web(REJECT)\nIN Web(ACCEPT)' },
    '-DROP +ACCEPT +REJECT -ACCEPT',
  ],
  [{}, { rules: 'IN DROP', policy_in: 'ACCEPT' }, 'policy_in +DROP'],
  [{}, { rules: 'IN ACCEPT', policy_out: 'DROP', enable: '1' }, '+ACCEPT policy_out enable'],
  [{ enable: '1' }, { rules: 'IN DROP', policy_out: 'DROP', enable: '0' }, 'enable +DROP policy_out'],
])('from %j to %j, what opens comes before what closes', (first, second, expected) => {
  const writes = writesBetween(
    fromVersionSettings(first) ?? {},
    fromVersionSettings(second) ?? {},
    second['enable'] === '1',
  )
  const order = writes.flatMap(({ section, from, to }) => {
    if (section === 'options') return Object.keys(to ?? {})
    return from && to ? [] : `${to ? '+' : '-'}${(to ?? from)?.action}`
  })
  expect(order.join(' ')).toBe(expected)
})

test('a damaged line is refused, or is a rule that survives another round', async () => {
  await fc.assert(
    fc.property(fc.constantFrom(...lines), fc.nat(40), fc.string({ maxLength: 4 }), (line, at, noise) => {
      const rule = parseRule(`${line.slice(0, at)}${noise}${line.slice(at)}`)
      expect(rule && parseRule(formatRule(rule))).toEqual(rule)
    }),
    { seed: 1, numRuns: 500 },
  )
})
