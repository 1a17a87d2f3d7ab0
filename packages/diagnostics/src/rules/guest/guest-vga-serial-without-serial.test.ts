import { expect, test } from 'vitest'
import { ct, odd, template, vm } from '../../testing/guests.ts'
import { paramsOf, subjectsOf } from '../../testing/inputs.ts'
import { guestVgaSerialWithoutSerial as rule } from './guest-vga-serial-without-serial.ts'

test('accepts an existing port, and other displays', () => {
  expect(subjectsOf(rule, vm({ vga: 'serial0', serial0: 'socket' }))).toEqual([])
  for (const vga of ['std', 'virtio,memory=64', 'type=qxl']) expect(subjectsOf(rule, vm({ vga }))).toEqual([])
  expect(subjectsOf(rule, vm({}))).toEqual([])
})

test('reports a missing port, also if another one exists', () => {
  expect(paramsOf(rule, vm({ vga: 'serial0' }))).toMatchObject({ guest: '100', name: 'guest-100', port: 'serial0' })
  expect(subjectsOf(rule, vm({ vga: 'type=serial1', serial0: 'socket' }))).toHaveLength(1)
})

test('ignores templates, containers and odd input', () => {
  expect(subjectsOf(rule, vm({ vga: 'serial0' }, template))).toEqual([])
  expect(subjectsOf(rule, ct({ vga: 'serial0' }))).toEqual([])
  for (const vga of [...odd, 'serial9', 'serial']) expect(subjectsOf(rule, vm({ vga }))).toEqual([])
})
