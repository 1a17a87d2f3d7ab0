import { expect, test } from 'vitest'
import { containerInputs, template, vmInputs } from '../../testing/guests.ts'
import { keyedTestReadings, config, subjectsOf } from '../../testing/inputs.ts'
import { guestWithoutNetwork as rule } from './guest-without-network.ts'

test('accepts a network card with any number', () => {
  expect(subjectsOf(rule, vmInputs({ net0: 'virtio=BC:24:11:00:00:01,bridge=vmbr0' }))).toEqual([])
  expect(subjectsOf(rule, containerInputs({ net3: 'name=eth0,bridge=vmbr0' }))).toEqual([])
})

test('reports a guest without a card', () => {
  expect(subjectsOf(rule, vmInputs({}))).toEqual(['guest/100'])
  expect(subjectsOf(rule, containerInputs({}))).toEqual(['guest/100'])
})

test('ignores passed-through cards, custom arguments, pending cards and templates', () => {
  for (const values of [{ hostpci0: '0000:01:00.0' }, { usb0: 'host=0bda:8153' }, { args: '-netdev user,id=n' }])
    expect(subjectsOf(rule, vmInputs(values))).toEqual([])
  const waiting = keyedTestReadings({ 100: config({}, [{ key: 'net0', pending: 'virtio' }]) })
  expect(subjectsOf(rule, { ...vmInputs({}), guestConfigs: waiting })).toEqual([])
  expect(subjectsOf(rule, vmInputs({}, template))).toEqual([])
})

test('counts an empty line as a card, and ignores unread guests', () => {
  expect(subjectsOf(rule, vmInputs({ net0: '' }))).toEqual([])
  expect(subjectsOf(rule, { ...vmInputs({}), guestConfigs: keyedTestReadings({}) })).toEqual([])
})
