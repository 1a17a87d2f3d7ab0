import { expect, test } from 'vitest'
import { singleNodeInputs, malformedValues, template, twoNodeInputs, vmInputs } from '../../../testing/guests.ts'
import { paramsOf, testReading, storage, subjectsOf } from '../../../testing/inputs.ts'
import { isoLeftInDrive as rule } from './iso-left-in-drive.ts'

const storages = { storages: testReading([storage('alder', 'local'), storage('alder', 'nas', { shared: true })]) }
const of = (ide2: string, more = {}) => ({ ...vmInputs({ ide2 }, more), ...storages, ...twoNodeInputs })
const iso = 'local:iso/debian.iso,media=cdrom,size=600M'

test('accepts an empty drive, and an ISO image on shared storage', () => {
  expect(subjectsOf(rule, of('none,media=cdrom'))).toEqual([])
  expect(subjectsOf(rule, of('nas:iso/debian.iso,media=cdrom'))).toEqual([])
})

test('reports an ISO image on local storage', () => {
  expect(paramsOf(rule, of(iso))).toMatchObject({ guest: '100', name: 'guest-100', drives: 'ide2' })
})

test('ignores cloud-init drives and single nodes', () => {
  expect(subjectsOf(rule, of('local:100/vm-100-cloudinit.qcow2,media=cdrom'))).toEqual([])
  expect(subjectsOf(rule, { ...of(iso), ...singleNodeInputs })).toEqual([])
})

test('reports nothing for unknown storages and malformed values', () => {
  expect(subjectsOf(rule, of('gone:iso/debian.iso,media=cdrom'))).toEqual([])
  for (const value of malformedValues) expect(subjectsOf(rule, of(value))).toEqual([])
})

test('reports a template too', () => {
  expect(subjectsOf(rule, of(iso, template))).toEqual(['guest/100'])
})
