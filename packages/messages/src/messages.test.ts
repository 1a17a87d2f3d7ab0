import { expect, test } from 'vitest'
import {
  chooseLocale,
  localizeListSeparators,
  translationOf,
  formatString,
  localizeParams,
  localizerOf,
  toParams,
  translatorOf,
} from './index.ts'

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
  const strings = {
    en: { n_one: '{{count}} guest', n_other: '{{count}} guests' },
    'zh-CN': { n_other: '{{count}} 台客户机' },
  } as const
  expect(translatorOf(strings, 'en')('n', { count: 1 })).toBe('1 guest')
  expect(translatorOf(strings, 'en')('n', { count: 3 })).toBe('3 guests')
  expect(translatorOf(strings, 'zh-CN')('n', { count: 1 })).toBe('1 台客户机')
  // @ts-expect-error a value is missing
  expect(translatorOf(strings, 'en')('n')).toBe('{{count}} guests')
})

test('counts and marked numbers group their thousands, and IDs do not', () => {
  const strings = { a: '{{count}} {{size, number}} {{vmid}}' }
  expect(formatString(strings, 'a', { count: 4378, size: -1_234_567.891_23, vmid: 9000 }, 'en')).toBe(
    '4,378 -1,234,567.891 9000',
  )
})

test('a value that looks like a placeholder stays text', () => {
  expect(formatString({ a: '{{a}} {{b}}' }, 'a', { a: '{{b}} $&', b: '{{a}}' }, 'en')).toBe('{{b}} $& {{a}}')
})

test('a text in each language can be a value of another, and a parameter of a stored message', () => {
  const localize = localizerOf({
    en: { disk: 'disk', full: '{{what}} of {{name}} is full' },
    'zh-CN': { disk: '磁盘', full: '{{name}} 的{{what}}已满' },
  } as const)
  const params = toParams('because', localize('full', { what: localize('disk'), name: 'web' }))
  expect(params).toEqual({ because: 'disk of web is full', 'because.zh-CN': 'web 的磁盘已满' })
  expect(localizeParams({ ...params, node: 'alder' }, 'zh-CN')).toEqual({ because: 'web 的磁盘已满' })
  expect(localizeParams({ ...params, node: 'alder' }, 'en')).toEqual({ because: 'disk of web is full' })
})

test('the parameter marked as plural selects the form, and otherwise count', () => {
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
  const say = (key: string, params: Record<string, string | number>) => formatString(texts, key, params, 'en')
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
  const say = (key: string, params: Record<string, string | number>) => formatString(texts, key, params, 'en')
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

test.each(['nothing', 'constructor'])('the missing string %s is reported, or else shown as its key', (key) => {
  expect(formatString({}, key, {}, 'en', (missing) => `no ${missing}`)).toBe(`no ${key}`)
  expect(formatString({}, key, {}, 'en')).toBe(key)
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
