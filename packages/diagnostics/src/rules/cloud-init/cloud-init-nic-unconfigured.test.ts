import { expect, test } from 'vitest'
import { cloudInitVmInputs, twoCards } from '../../testing/cloud-init.ts'
import { malformedValues, template, vmInputs } from '../../testing/guests.ts'
import { paramsOf, subjectsOf } from '../../testing/inputs.ts'
import { cloudInitNicUnconfigured as rule } from './cloud-init-nic-unconfigured.ts'

test('accepts settings for all cards, or for none', () => {
  expect(subjectsOf(rule, cloudInitVmInputs({ ...twoCards, ipconfig0: 'ip=dhcp', ipconfig1: 'ip=dhcp' }))).toEqual([])
  expect(subjectsOf(rule, cloudInitVmInputs(twoCards))).toEqual([])
})

test('reports one of two cards without settings', () => {
  expect(paramsOf(rule, cloudInitVmInputs({ ...twoCards, ipconfig0: 'ip=dhcp' }))).toMatchObject({
    guest: '100',
    name: 'guest-100',
    nics: 'net1',
  })
})

test('ignores settings without a card, custom data and guests without a drive', () => {
  expect(subjectsOf(rule, cloudInitVmInputs({ ipconfig0: 'ip=dhcp', ipconfig7: 'ip=dhcp' }))).toEqual([])
  const values = { ...twoCards, ipconfig0: 'ip=dhcp' }
  expect(subjectsOf(rule, cloudInitVmInputs({ ...values, cicustom: 'network=nas:snippets/n.yaml' }))).toEqual([])
  expect(subjectsOf(rule, vmInputs(values))).toEqual([])
})

test('counts an empty setting as one', () => {
  for (const ipconfig0 of malformedValues) expect(subjectsOf(rule, cloudInitVmInputs({ ipconfig0 }))).toEqual([])
  expect(subjectsOf(rule, cloudInitVmInputs({ ipconfigx: 'ip=dhcp' }))).toEqual([])
})

test('reports a template too', () => {
  const values = { ...twoCards, ipconfig0: 'ip=dhcp' }
  expect(subjectsOf(rule, cloudInitVmInputs(values, template))).toEqual(['guest/100'])
})
