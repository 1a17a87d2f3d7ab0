import { expect, test } from 'vitest'
import { cloudInitVmInputs } from '../../testing/cloud-init.ts'
import { malformedValues, template, vmInputs } from '../../testing/guests.ts'
import { subjectsOf } from '../../testing/inputs.ts'
import { cloudInitUpgradeDefault as rule } from './cloud-init-upgrade-default.ts'

test('accepts both values of the setting', () => {
  for (const ciupgrade of ['0', '1', ...malformedValues])
    expect(subjectsOf(rule, cloudInitVmInputs({ ciupgrade }))).toEqual([])
})

test('reports a missing setting', () => {
  expect(subjectsOf(rule, cloudInitVmInputs({}), { profile: 'production' })).toEqual(['guest/100'])
})

test('ignores guests without a drive, custom user data, Windows and templates, and is off at home', () => {
  expect(subjectsOf(rule, vmInputs({ ostype: 'l26' }))).toEqual([])
  expect(subjectsOf(rule, cloudInitVmInputs({ cicustom: 'user=nas:snippets/u.yaml' }))).toEqual([])
  expect(subjectsOf(rule, cloudInitVmInputs({ ostype: 'win11' }))).toEqual([])
  expect(subjectsOf(rule, cloudInitVmInputs({}, template))).toEqual([])
  expect(rule.offIn).toEqual(['home'])
})

test('reports nothing for an unknown system', () => {
  expect(subjectsOf(rule, cloudInitVmInputs({ ostype: '' }))).toEqual([])
})
