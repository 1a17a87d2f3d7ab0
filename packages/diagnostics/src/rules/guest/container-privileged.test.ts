import { expect, test } from 'vitest'
import { ct, odd, template, vm } from '../../testing/guests.ts'
import { subjectsOf } from '../../testing/inputs.ts'
import { containerPrivileged as rule } from './container-privileged.ts'

test('accepts unprivileged containers', () => {
  expect(subjectsOf(rule, ct({ unprivileged: '1' }))).toEqual([])
})

test('reports privileged containers, which is also the default', () => {
  expect(subjectsOf(rule, ct({}))).toEqual(['guest/100'])
  expect(subjectsOf(rule, ct({ unprivileged: '0' }))).toHaveLength(1)
})

test('ignores VMs and templates', () => {
  expect(subjectsOf(rule, vm({}))).toEqual([])
  expect(subjectsOf(rule, ct({}, template))).toEqual([])
})

test('does not read odd input as "yes"', () => {
  for (const unprivileged of odd) expect(subjectsOf(rule, ct({ unprivileged }))).toHaveLength(1)
})
