import { expect, test } from 'vitest'
import { ct, template, vm } from '../../testing/guests.ts'
import { byKey, config, subjectsOf } from '../../testing/inputs.ts'
import { guestWithoutNetwork as rule } from './guest-without-network.ts'

test('accepts a network card with any number', () => {
  expect(subjectsOf(rule, vm({ net0: 'virtio=BC:24:11:00:00:01,bridge=vmbr0' }))).toEqual([])
  expect(subjectsOf(rule, ct({ net3: 'name=eth0,bridge=vmbr0' }))).toEqual([])
})

test('reports a guest without a card', () => {
  expect(subjectsOf(rule, vm({}))).toEqual(['guest/100'])
  expect(subjectsOf(rule, ct({}))).toEqual(['guest/100'])
})

test('ignores passed-through cards, custom arguments, pending cards and templates', () => {
  for (const values of [{ hostpci0: '0000:01:00.0' }, { usb0: 'host=0bda:8153' }, { args: '-netdev user,id=n' }])
    expect(subjectsOf(rule, vm(values))).toEqual([])
  const waiting = byKey({ 100: config({}, [{ key: 'net0', pending: 'virtio' }]) })
  expect(subjectsOf(rule, { ...vm({}), guestConfigs: waiting })).toEqual([])
  expect(subjectsOf(rule, vm({}, template))).toEqual([])
})

test('counts an empty line as a card, and ignores unread guests', () => {
  expect(subjectsOf(rule, vm({ net0: '' }))).toEqual([])
  expect(subjectsOf(rule, { ...vm({}), guestConfigs: byKey({}) })).toEqual([])
})
