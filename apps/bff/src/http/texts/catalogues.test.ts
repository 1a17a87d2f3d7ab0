import { en as enRules } from '@steward/diagnostics/messages/en'
import { zhCN as zhRules } from '@steward/diagnostics/messages/zh-CN'
import { addStrings, createI18n } from '@steward/messages/i18n'
import { en } from '@steward/runbooks/messages/en'
import { zhCN } from '@steward/runbooks/messages/zh-CN'
import { expect, test } from 'vitest'
import { translatorFor } from '../../health/problems/catalogues.ts'

test.each([
  ['en', { ...en, ...enRules }],
  ['zh-CN', { ...zhCN, ...zhRules }],
] as const)('plurals, contexts and numbers in %s come out as in the web app', async (locale, catalogues) => {
  const i18n = createI18n(() => undefined)
  addStrings(i18n, locale, catalogues)
  const translate = translatorFor(locale)
  const differences: string[][] = []
  for (const catalogue of ['runs', 'rules', 'stuck'] as const)
    for (const [name, template] of Object.entries(catalogues[catalogue])) {
      if (!name.includes('_') && !/\$t\(|\{\{(count|\w*[^\w}])/.test(template)) continue
      const [key = '', context = ''] = name.replace(/_(zero|one|other)$/, '').split('_')
      for (const count of [0, 1, 12_345.5]) {
        const values = [...template.matchAll(/\{\{(\w+)/g)].map(([, parameter = '']) => [parameter, count] as const)
        const params = { ...Object.fromEntries(values), count, context }
        const expected = i18n.getFixedT(locale, catalogue)(key, params)
        const text = await translate(catalogue, key, params)
        if (text !== expected) differences.push([text, expected])
      }
    }
  expect(differences).toEqual([])
})
