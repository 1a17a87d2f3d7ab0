import { expect, test } from 'vitest'
import { containerInputs, malformedValues, template, vmInputs } from '../../testing/guests.ts'
import { keyedTestReadings, paramsOf, subjectsOf } from '../../testing/inputs.ts'
import { nameWithDot as rule } from './name-with-dot.ts'

const drive = { ide2: 'local-lvm:vm-100-cloudinit,media=cdrom' }

test('accepts a name without a dot, and any name without cloud-init', () => {
  expect(subjectsOf(rule, vmInputs({ name: 'web', ...drive }))).toEqual([])
  expect(subjectsOf(rule, vmInputs({ name: 'web.01' }))).toEqual([])
})

test('reports a dot, with the drive on any kind of storage', () => {
  const params = { guest: '100', name: 'web.01.example', host: 'web' }
  expect(paramsOf(rule, vmInputs({ name: 'web.01.example', ...drive }))).toMatchObject(params)
  const file = { ide2: 'nas:100/vm-100-cloudinit.qcow2,media=cdrom' }
  expect(subjectsOf(rule, vmInputs({ name: 'web.01', ...file }))).toHaveLength(1)
})

test('ignores custom user data, templates and containers', () => {
  expect(subjectsOf(rule, vmInputs({ name: 'web.01', cicustom: 'user=nas:snippets/u.yaml', ...drive }))).toEqual([])
  expect(subjectsOf(rule, vmInputs({ name: 'web.01', ...drive }, template))).toEqual([])
  expect(subjectsOf(rule, containerInputs({ hostname: 'web.01' }))).toEqual([])
})

test('reports nothing for a missing name, a leading dot and malformed values', () => {
  expect(
    subjectsOf(rule, { ...vmInputs({}), guestConfigs: keyedTestReadings({ 100: { values: drive, pending: [] } }) }),
  ).toEqual([])
  for (const name of [...malformedValues, '.web', '.'])
    expect(subjectsOf(rule, vmInputs({ name, ...drive }))).toEqual([])
})
