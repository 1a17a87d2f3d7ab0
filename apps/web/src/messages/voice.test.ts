import { locales, type StringTree } from '@steward/messages'
import { findBannedWords } from '@steward/messages/banned-words'
import { en as rules } from '@steward/diagnostics/messages/en'
import { zhCN as chineseRules } from '@steward/diagnostics/messages/zh-CN'
import { en as runs } from '@steward/runbooks/messages/en'
import { zhCN as chineseRuns } from '@steward/runbooks/messages/zh-CN'
import { describe, expect, test } from 'vitest'
import { apiReference } from './en/api-reference.ts'
import { channel } from './en/channel.ts'
import { pages } from './en/pages.ts'
import { quorum } from './en/quorum.ts'
import { run } from './en/run.ts'
import { en } from './en/startup.ts'
import { versions } from './en/versions.ts'
import { apiReference as chineseApiReference } from './zh-CN/api-reference.ts'
import { channel as chineseChannel } from './zh-CN/channel.ts'
import { pages as chinesePages } from './zh-CN/pages.ts'
import { quorum as chineseQuorum } from './zh-CN/quorum.ts'
import { run as chineseRun } from './zh-CN/run.ts'
import { zhCN } from './zh-CN/startup.ts'
import { versions as chineseVersions } from './zh-CN/versions.ts'

const texts: Readonly<Record<(typeof locales)[number], StringTree>> = {
  en: { ...en, ...pages, apiReference, channel, quorum, run, versions, ...rules, ...runs },
  'zh-CN': {
    ...zhCN,
    ...chinesePages,
    apiReference: chineseApiReference,
    channel: chineseChannel,
    quorum: chineseQuorum,
    run: chineseRun,
    versions: chineseVersions,
    ...chineseRules,
    ...chineseRuns,
  },
}

describe.each(locales)('every text in %s', (locale) => {
  const all = Object.entries(texts[locale]).flatMap(([area, words]) =>
    Object.entries(words).map(([key, text]) => [`${area}:${key}`, text] as const),
  )

  test('speaks as PVE does', () => {
    expect(all.length).toBeGreaterThan(2000)
    expect(all.flatMap(([key, text]) => findBannedWords(locale, text).map((fault) => `${key} ${fault}`))).toEqual([])
  })

  // The reason is shown after "Cannot be undone".
  test('gives a reason where something cannot be undone, instead of saying it twice', () => {
    const reasons = all.filter(([key]) => /^runs:.*[.-]undo/.test(key))
    expect(reasons.length).toBeGreaterThan(20)
    expect(reasons.filter(([, text]) => /cannot be undone|无法撤销/i.test(text))).toEqual([])
  })

  test('has no straight apostrophe, which is set in the wrong face beside Chinese', () => {
    expect(all.filter(([, text]) => /\w'\w/.test(text)).map(([key]) => key)).toEqual([])
  })
})
