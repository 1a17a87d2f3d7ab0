import { findBannedWords } from '@steward/messages/banned-words'
import { globSync } from 'node:fs'
import { basename, join, sep } from 'node:path'
import { describe, expect, test } from 'vitest'
import type { RuleContext, ThresholdDefinitions } from './engine/define-rule.ts'
import { retiredRuleIds } from './engine/retired.ts'
import { runRule, runRules } from './engine/run-rules.ts'
import { en } from './messages/en.ts'
import { zhCN } from './messages/zh-CN.ts'
import { rules } from './rules/index.ts'
import { inputsOf, now } from './testing/inputs.ts'

const files = globSync('*/**/*.ts', { cwd: join(import.meta.dirname, 'rules') })
const fileOf = (id: string) => files.find((file) => basename(file) === `${id}.ts`) ?? ''
const english: Record<string, string> = { ...en.rules }
const chinese: Record<string, string> = { ...zhCN.rules }
const guides: Record<string, string> = { ...en.guides }

test('every rule is in the list, and has a file and a test in the directory of its area', () => {
  const named = files.filter((file) => !file.endsWith('.test.ts')).map((file) => basename(file, '.ts'))
  expect(rules.map((rule) => rule.id).toSorted()).toEqual(named.toSorted())
  for (const { id, area } of rules) {
    expect(fileOf(id).split(sep)[0], id).toBe(area)
    expect(files, id).toContain(fileOf(id).replace(/\.ts$/, '.test.ts'))
  }
})

test('ids are unique, in kebab case, and never those of removed rules', () => {
  const ids = rules.map((rule) => rule.id)
  expect(new Set(ids).size).toBe(ids.length)
  for (const id of ids) expect(id).toMatch(/^[a-z0-9]+(-[a-z0-9]+)+$/)
  for (const id of ids) expect(id).not.toMatch(/^no-|critical|warning|notice/)
  expect(ids.filter((id) => retiredRuleIds.includes(id))).toEqual([])
})

describe.each(rules.map((rule) => [rule.id, rule] as const))('%s', (id, rule) => {
  test('has a name, a sentence, details and consequences in both languages', () => {
    for (const part of ['title', 'says', 'detail', 'cost']) {
      expect(english[`${id}.${part}`], `${id}.${part}`).toBeTruthy()
      expect(chinese[`${id}.${part}`], `${id}.${part}`).toBeTruthy()
    }
    expect(english[`${id}.title`]?.length).toBeLessThanOrEqual(60)
  })

  test('has a headline with its subject and a fact, in terms that administrators know', () => {
    const headline = english[`${id}.says`] ?? ''
    const filledIn = headline.replace(/\{\{\w+(?:, plural)?\}\}/g, 'xxxxxx')
    expect(filledIn.length).toBeLessThanOrEqual(64)
    expect(headline).toMatch(
      /\{\{\w+(?:, plural)?\}\}|^(HA|PVE|Ceph|UPS|Cluster|Nodes|Two-node|Steward|No backup job|One more failure)\b/,
    )
    for (const part of ['title', 'says']) {
      expect(english[`${id}.${part}`]).not.toMatch(/[.!]$/)
      expect(chinese[`${id}.${part}`]).not.toMatch(/它|[。！]$/)
    }
  })

  test('uses PVE’s terms in both languages', () => {
    for (const part of ['title', 'says', 'detail', 'cost']) {
      expect(findBannedWords('en', english[`${id}.${part}`] ?? ''), `${id}.${part}`).toEqual([])
      expect(findBannedWords('zh-CN', chinese[`${id}.${part}`] ?? ''), `${id}.${part}`).toEqual([])
    }
    for (const name of Object.keys(rule.settings ?? {})) {
      expect(english[`threshold.${name}`], name).toBeTruthy()
      expect(chinese[`threshold.${name}`], name).toBeTruthy()
    }
  })

  test('refers to an existing guide', () => {
    expect(guides[`${rule.fix}.title`], rule.fix).toBeTruthy()
    expect(guides[`${rule.fix}.steps`], rule.fix).toBeTruthy()
  })

  test('has a repair, or says why only a person can do it', () => {
    expect('manual' in rule.repairs ? rule.repairs.manual : rule.repairs).not.toHaveLength(0)
  })

  test('has valid thresholds', () => {
    for (const setting of Object.values(rule.settings ?? {})) {
      for (const profile of ['home', 'production'] as const) {
        expect(setting[profile]).toBeGreaterThanOrEqual(setting.min)
        expect(setting[profile]).toBeLessThanOrEqual(setting.max)
      }
    }
  })

  test('is reported as not checked, and never as fine, without its input', () => {
    const outcome = runRule(rule, inputsOf({}), {
      profile: 'home',
      now,
      switches: new Map([[id, true]]),
      thresholds: new Map(),
      ignores: () => false,
    })
    expect(outcome.state).toBe('not-checked')
  })
})

test('at most 20 rules have text alone, besides those for what Steward does not manage: users, HA, time zones and disks', () => {
  const managed = rules.filter(
    ({ id, area }) => !['access', 'ha'].includes(area) && !/^(disk|zfs|node-timezones)-/.test(id),
  )
  expect(managed.filter(({ repairs }) => 'manual' in repairs).length).toBeLessThanOrEqual(20)
})

test('a rule that waits for time to pass returns the time of its next run', () => {
  const waiting = {
    ...rules[0],
    needs: [],
    check: (_: unknown, { passed }: RuleContext<ThresholdDefinitions>) => {
      expect([passed(now - 60, 60), passed(now - 60, 90), passed(now - 60, 61)]).toEqual([true, false, false])
      return []
    },
  } as never
  const [outcome] = runRules([waiting], inputsOf({}), {
    profile: 'home',
    now,
    switches: new Map(),
    thresholds: new Map(),
    ignores: () => false,
  })
  expect(outcome).toMatchObject({ state: 'ok', againAt: now + 1 })
})

test('a rule that throws is reported and does not stop the others', () => {
  const broken = {
    ...rules[0],
    id: 'broken-rule',
    needs: [],
    check: () => {
      throw new Error('odd input')
    },
  } as never
  const outcomes = runRules([broken, ...rules], inputsOf({}), {
    profile: 'home',
    now,
    switches: new Map(),
    thresholds: new Map(),
    ignores: () => false,
  })
  expect(outcomes[0]).toEqual({ rule: 'broken-rule', state: 'crashed', message: 'odd input' })
  expect(outcomes).toHaveLength(rules.length + 1)
})
