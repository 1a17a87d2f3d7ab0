import { expect, test } from 'vitest'
import { cloudInitVmInputs } from '../../testing/cloud-init.ts'
import { malformedValues, template, vmInputs } from '../../testing/guests.ts'
import { subjectsOf } from '../../testing/inputs.ts'
import { cloudInitLoginMissing as rule } from './cloud-init-login-missing.ts'

test('accepts a password, a key, or custom data', () => {
  for (const values of [
    { cipassword: '**********' },
    { sshkeys: 'ssh-ed25519%20AAAA' },
    { cicustom: 'user=nas:snippets/u.yaml' },
    { cicustom: 'vendor=nas:snippets/v.yaml' },
  ])
    expect(subjectsOf(rule, cloudInitVmInputs(values))).toEqual([])
})

test('reports a guest without any of them', () => {
  expect(subjectsOf(rule, cloudInitVmInputs({ ciuser: 'home' }))).toEqual(['guest/100'])
  expect(subjectsOf(rule, cloudInitVmInputs({ cicustom: 'network=nas:snippets/n.yaml' }))).toHaveLength(1)
  expect(subjectsOf(rule, cloudInitVmInputs({ sshkeys: '', cipassword: '' }))).toHaveLength(1)
})

test('ignores guests without a drive, and templates, whose clones get their own', () => {
  expect(subjectsOf(rule, vmInputs({ ciuser: 'home' }))).toEqual([])
  expect(subjectsOf(rule, cloudInitVmInputs({}, template))).toEqual([])
})

test('still reports a guest whose cicustom is malformed', () => {
  for (const cicustom of malformedValues) expect(subjectsOf(rule, cloudInitVmInputs({ cicustom }))).toHaveLength(1)
})
