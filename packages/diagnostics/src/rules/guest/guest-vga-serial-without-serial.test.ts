import { expect, test } from 'vitest'
import { containerInputs, malformedValues, template, vmInputs } from '../../testing/guests.ts'
import { paramsOf, subjectsOf } from '../../testing/inputs.ts'
import { guestVgaSerialWithoutSerial as rule } from './guest-vga-serial-without-serial.ts'

test('accepts an existing port, and other displays', () => {
  expect(subjectsOf(rule, vmInputs({ vga: 'serial0', serial0: 'socket' }))).toEqual([])
  for (const vga of ['std', 'virtio,memory=64', 'type=qxl']) expect(subjectsOf(rule, vmInputs({ vga }))).toEqual([])
  expect(subjectsOf(rule, vmInputs({}))).toEqual([])
})

test('reports a missing port, also if another one exists', () => {
  expect(paramsOf(rule, vmInputs({ vga: 'serial0' }))).toMatchObject({
    guest: '100',
    name: 'guest-100',
    port: 'serial0',
  })
  expect(subjectsOf(rule, vmInputs({ vga: 'type=serial1', serial0: 'socket' }))).toHaveLength(1)
})

test('ignores containers and odd input', () => {
  expect(subjectsOf(rule, containerInputs({ vga: 'serial0' }))).toEqual([])
  for (const vga of [...malformedValues, 'serial9', 'serial']) expect(subjectsOf(rule, vmInputs({ vga }))).toEqual([])
})

test('reports a template too', () => {
  expect(subjectsOf(rule, vmInputs({ vga: 'serial0' }, template))).toEqual(['guest/100'])
})
