import type { FindingRow } from '@steward/contracts'
import { rules } from '@steward/diagnostics'
import { rules as english } from '@steward/diagnostics/messages/en/rules'
import { beforeAll, describe, expect, test } from 'vitest'
import { problemTitleOf, translateRuleString, withGuestNames } from '../../cluster/index.ts'
import { testFinding } from '../../cluster/testing/world.ts'
import { loadRuleStrings, loadStartupStrings, type T } from '../../messages/index.ts'

const texts: Record<string, string> = { ...english }
const guests = new Map([['111', 'paperless']])
const given: FindingRow['params'] = { name: 'paperless', guest: '111', about: '111', node: 'alder', count: 7 }

/** A finding for each variant of a rule's strings. Values that have no example get one that is unique. */
function variantsOf(rule: string): FindingRow[] {
  const own = Object.keys(texts).filter((key) => key.startsWith(`${rule}.`))
  const contexts = new Set(own.map((key) => key.replace(/_one$/, '').split('_')[1] ?? ''))
  const names = own.flatMap((key) => [...(texts[key] ?? '').matchAll(/\{\{(\w+)/g)].map(([, name = '']) => name))
  const params = Object.fromEntries(names.map((name) => [name, given[name] ?? `x${name.toLowerCase()}`]))
  return [...contexts].map((context) => withGuestNames(testFinding(rule, { params: { ...params, context } }), guests))
}

const fillers = /^(a|an|the|is|are|was|has|have|been|of|on|in|for|to|at|by|and|but|its|it|guest|node|paperless|alder)$/
/** English words by their stem, and Chinese characters. */
const wordsOf = (text: string): string[] =>
  (text.toLowerCase().match(/[a-z\d]+|\p{Script=Han}/gu) ?? [])
    .filter((word) => !fillers.test(word))
    .map((word) => word.slice(0, 6))

describe.each(['en', 'zh-CN'] as const)('the rows of all rules in %s', (locale) => {
  let t: T
  let rows: { rule: string; title: string; cost: string; detail: string }[]
  beforeAll(async () => {
    t = await loadStartupStrings(locale)
    await loadRuleStrings(locale)
    rows = rules.flatMap(({ id: rule }) =>
      variantsOf(rule).map((row) => ({
        rule,
        title: problemTitleOf(t, { rule, rows: [row] }),
        cost: translateRuleString(t, rule, 'cost', row.params),
        detail: translateRuleString(t, rule, 'detail', row.params),
      })),
    )
    expect(rows.length).toBeGreaterThan(rules.length)
  })
  const matching = (pattern: RegExp) =>
    rows.flatMap(({ title, cost, detail }) => [title, cost, detail]).filter((text) => pattern.test(text))

  test('have all their values, name guests instead of their IDs, and say no word twice in a row', () => {
    expect(matching(/\{\{|NaN|undefined|\b111\b|\b([a-z]+) \(?\1\b/)).toEqual([])
  })

  test('have no sentence that is a bare label with a count or with guests', () => {
    expect(matching(/(^|[.。] ?)(Guests|客户机)( on \w+)?[:：]|^[^:：]+[:：] ?\d+$/)).toEqual([])
  })

  test('have no sentence that only repeats the title', () => {
    const repeats = rows.flatMap(({ title, cost, detail }) => {
      const known = new Set(wordsOf(title))
      const sentences = [cost, detail].flatMap((text) => text.split(/\. |。(?!$)/))
      return sentences
        .filter((sentence) => wordsOf(sentence).every((word) => known.has(word)))
        .map((sentence) => `${title} / ${sentence}`)
    })
    expect(repeats).toEqual([])
  })

  test('name their objects when they are grouped, with a consequence that is true for all of them', () => {
    const members = ['alder', 'birch', 'cedar', 'delta', 'elm'].map((id) =>
      testFinding('', { subject: { kind: 'node', id } }),
    )
    for (const { id: rule } of rules) {
      expect(problemTitleOf(t, { rule, rows: members })).toMatch(/^[^{]{3,}[:：] ?alder.+birch.+cedar.+2/)
      expect(translateRuleString(t, rule, 'cost'), rule).not.toContain('{{')
    }
  })
})
