import { findBannedWords } from '@steward/messages/banned-words'
import { describe, expect, it } from 'vitest'
import { catalogue } from './catalogue/index.ts'
import { findCauses } from './find-causes.ts'
import { readLog } from './log/read-log.ts'
import { matchJournalMessage } from './match-journal.ts'
import { alternativesOf, requiredTexts } from './pattern-index.ts'

const ids = catalogue.map(({ id }) => id)
const placeholdersOf = (text: string): string[] => [...new Set(text.match(/(?<=\{\{)\w+/g))].toSorted()

it('gives each cause an ID of its own', () => {
  expect(ids.filter((id, at) => ids.indexOf(id) !== at || !/^[a-z\d]+(?:-[a-z\d]+)*$/.test(id))).toEqual([])
})

describe.each(catalogue)('$id', (definition) => {
  const { id, en, zh, repairs = [], manual, overrides = [], programs } = definition
  const patterns = [definition.match].flat()
  const examples = definition.examples.map((example) => (typeof example === 'string' ? { log: example } : example))

  it('is the likeliest cause of its examples, which fill its placeholders', () => {
    expect(examples).not.toEqual([])
    for (const { log, type = null, known } of examples) {
      const [found] = findCauses({ type, log: log.split('\n') }, known)
      expect({ log, id: found?.definition.id }).toEqual({ log, id })
      expect(placeholdersOf(en[1]).filter((name) => found?.context.values[name] === undefined)).toEqual([])
    }
    const missed = programs?.flatMap((program) =>
      examples.filter(({ log }) => matchJournalMessage(program, log)?.definition !== definition),
    )
    expect(missed ?? []).toEqual([])
  })

  it('has an example for each alternative of its patterns', () => {
    const lines = readLog(examples.map(({ log }) => log))
    const alternatives = patterns.flatMap(alternativesOf).map((source) => new RegExp(source, 'i'))
    expect(alternatives.filter((pattern) => !lines.some(({ text }) => pattern.test(text)))).toEqual([])
  })

  it('is complete in both languages, with a repair or the reason for having none', () => {
    expect(en.flatMap((text) => findBannedWords('en', text))).toEqual([])
    expect(zh.flatMap((text) => findBannedWords('zh-CN', text))).toEqual([])
    expect(zh.filter((text) => !/\p{Script=Han}/u.test(text))).toEqual([])
    for (const texts of [en, zh]) expect(texts.map(placeholdersOf)).toEqual([[], placeholdersOf(en[1]), []])
    expect(repairs.length > 0 || manual !== undefined).toBe(true)
    expect(overrides.filter((other) => !ids.includes(other))).toEqual([])
  })

  it('has patterns that can be indexed, capture its values, and are anchored for the journal', () => {
    const needed = 'refine' in definition || definition.requires ? [] : placeholdersOf(en[1])
    expect(patterns.filter((pattern) => requiredTexts(pattern).some((text) => text.length < 4))).toEqual([])
    expect(patterns.filter(({ source }) => needed.some((name) => !source.includes(`(?<${name}>`)))).toEqual([])
    expect(
      patterns.filter((pattern) => programs && (!pattern.source.startsWith('^') || requiredTexts(pattern).length > 1)),
    ).toEqual([])
  })
})
