import { expect, test } from 'vitest'
import { cloud } from '../../testing/cloud-init.ts'
import { odd, template, vm } from '../../testing/guests.ts'
import { subjectsOf } from '../../testing/inputs.ts'
import { cloudInitUpgradeDefault as rule } from './cloud-init-upgrade-default.ts'

test('accepts both values of the setting', () => {
  for (const ciupgrade of ['0', '1', ...odd]) expect(subjectsOf(rule, cloud({ ciupgrade }))).toEqual([])
})

test('reports a missing setting', () => {
  expect(subjectsOf(rule, cloud({}), { profile: 'production' })).toEqual(['guest/100'])
})

test('ignores guests without a drive, custom user data, Windows and templates, and is off at home', () => {
  expect(subjectsOf(rule, vm({ ostype: 'l26' }))).toEqual([])
  expect(subjectsOf(rule, cloud({ cicustom: 'user=nas:snippets/u.yaml' }))).toEqual([])
  expect(subjectsOf(rule, cloud({ ostype: 'win11' }))).toEqual([])
  expect(subjectsOf(rule, cloud({}, template))).toEqual([])
  expect(rule.offIn).toEqual(['home'])
})

test('handles an unknown system', () => {
  expect(subjectsOf(rule, cloud({ ostype: '' }))).toEqual([])
})
