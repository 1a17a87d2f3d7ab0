import { expect, test } from 'vitest'
import { addStrings, createI18n } from './i18n.ts'
import { chooseLocale, localizeListSeparators, translationOf } from './index.ts'

test('the first supported language is chosen', () => {
  expect(chooseLocale(['de-CH', 'zh-TW', 'en'])).toBe('zh-CN')
  expect(chooseLocale(['fr', 'en-GB'])).toBe('en')
  expect(chooseLocale([])).toBe('en')
})

test('lists of names get the separator of the language, and PVE’s sentences are not changed', () => {
  expect(localizeListSeparators('alder, birch', 'zh-CN')).toBe('alder、birch')
  expect(localizeListSeparators('alder, birch', 'en')).toBe('alder, birch')
  expect(localizeListSeparators('timeout, no answer', 'zh-CN')).toBe('timeout, no answer')
})

test('strings are returned in the requested language, with plurals', () => {
  const i18n = createI18n(() => {})
  addStrings(i18n, 'en', { guests: { n_one: '{{count}} guest', n_other: '{{count}} guests' } })
  addStrings(i18n, 'zh-CN', { guests: { n_other: '{{count}} 台客户机' } })
  const say = (locale: string, count: number) => String(i18n.getFixedT(locale)('guests:n', { count }))
  expect(say('en', 1)).toBe('1 guest')
  expect(say('en', 3)).toBe('3 guests')
  expect(say('zh-CN', 1)).toBe('1 台客户机')
})

test('the parameter marked as plural selects the form, and otherwise count', () => {
  const i18n = createI18n(() => {})
  const texts = {
    votes_one: '{{present}} of {{total, plural}} vote present, {{needed}} needed',
    votes: '{{present}} of {{total}} votes present, {{needed}} needed',
    old_one: 'Snapshots: {{count}}, the oldest is {{days, plural}} day old',
    old: 'Snapshots: {{count}}, the oldest is {{days}} days old',
    gone_one: '{{storage}} keeps {{most}}. Disk {{name}} is removed',
    gone_other: '{{storage}} keeps {{most}}. {{count}} disks are removed',
    every_one: 'every minute',
    every_other: 'every {{count}} minutes',
  }
  addStrings(i18n, 'en', { a: texts })
  const t = i18n.getFixedT('en')
  const say = (key: string, params: Record<string, string | number>) => String(t(`a:${key}`, params))
  expect(say('votes', { present: 1, total: 3, needed: 2 })).toBe('1 of 3 votes present, 2 needed')
  expect(say('votes', { present: 0, total: 1, needed: 1 })).toBe('0 of 1 vote present, 1 needed')
  expect(say('old', { count: 1, days: 40 })).toBe('Snapshots: 1, the oldest is 40 days old')
  expect(say('old', { count: 2, days: 1 })).toBe('Snapshots: 2, the oldest is 1 day old')
  expect(say('gone', { storage: 'nas', most: 1, count: 2 })).toBe('nas keeps 1. 2 disks are removed')
  expect(say('gone', { storage: 'nas', most: 3, count: 1, name: 'a' })).toBe('nas keeps 3. Disk a is removed')
  expect(say('every', { count: 1 })).toBe('every minute')
  expect(say('every', { count: 5 })).toBe('every 5 minutes')
})

test('a context selects its own string and plurals, and a string for zero takes precedence', () => {
  const i18n = createI18n((area, key) => expect.fail(`${area}:${key}`))
  const texts = {
    quorum: 'The nodes report quorum',
    quorum_lost: 'Quorum is lost',
    starts_one: '{{count}} guest starts',
    starts_other: '{{count}} guests start',
    starts_away_one: '{{count}} guest starts elsewhere',
    starts_away_other: '{{count}} guests start elsewhere',
    fail_zero: 'No vote may be lost',
    fail_one: '{{count}} vote may be lost',
    fail_other: '{{count}} votes may be lost',
  }
  addStrings(i18n, 'en', { a: texts })
  const t = i18n.getFixedT('en')
  const say = (key: string, params: Record<string, string | number>) => String(t(`a:${key}`, params))
  expect(say('quorum', { context: 'lost' })).toBe('Quorum is lost')
  for (const context of ['', 'split']) expect(say('quorum', { context })).toBe('The nodes report quorum')
  expect(say('starts', { context: 'away', count: 1 })).toBe('1 guest starts elsewhere')
  expect(say('starts', { context: 'away', count: 2 })).toBe('2 guests start elsewhere')
  expect(say('starts', { context: 'here', count: 2 })).toBe('2 guests start')
  expect([0, 1, 2].map((count) => say('fail', { count }))).toEqual([
    'No vote may be lost',
    '1 vote may be lost',
    '2 votes may be lost',
  ])
})

test('a missing string is reported', () => {
  const missing: string[] = []
  const i18n = createI18n((area, key) => missing.push(`${area}:${key}`))
  addStrings(i18n, 'en', { guests: {} })
  String(i18n.getFixedT('en')('guests:nothing'))
  expect(missing).toEqual(['guests:nothing'])
})

test('a translation must match the English keys and placeholders', () => {
  const ofEnglish = translationOf<{ hello: 'Hello {{name}}'; n_one: 'one'; n_other: '{{count}}' }>()
  expect(ofEnglish({ hello: '你好，{{name}}', n_other: '{{count}}' })).toHaveProperty('hello')
  // @ts-expect-error a key is missing
  ofEnglish({ hello: '你好' })
  // @ts-expect-error a placeholder that is not in English
  ofEnglish({ hello: '{{who}}', n_other: '' })
  // @ts-expect-error a key that is not in English
  ofEnglish({ hello: '', n_other: '', more: '' })
})
