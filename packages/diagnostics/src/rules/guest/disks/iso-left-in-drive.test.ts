import { expect, test } from 'vitest'
import { alone, odd, template, together, vm } from '../../../testing/guests.ts'
import { paramsOf, read, storage, subjectsOf } from '../../../testing/inputs.ts'
import { isoLeftInDrive as rule } from './iso-left-in-drive.ts'

const storages = { storages: read([storage('alder', 'local'), storage('alder', 'nas', { shared: true })]) }
const of = (ide2: string, more = {}) => ({ ...vm({ ide2 }, more), ...storages, ...together })
const iso = 'local:iso/debian.iso,media=cdrom,size=600M'

test('accepts an empty drive, and an ISO image on shared storage', () => {
  expect(subjectsOf(rule, of('none,media=cdrom'))).toEqual([])
  expect(subjectsOf(rule, of('nas:iso/debian.iso,media=cdrom'))).toEqual([])
})

test('reports an ISO image on local storage', () => {
  expect(paramsOf(rule, of(iso))).toMatchObject({ guest: '100', name: 'guest-100', drives: 'ide2' })
})

test('ignores cloud-init drives, single nodes and templates', () => {
  expect(subjectsOf(rule, of('local:100/vm-100-cloudinit.qcow2,media=cdrom'))).toEqual([])
  expect(subjectsOf(rule, { ...of(iso), ...alone })).toEqual([])
  expect(subjectsOf(rule, of(iso, template))).toEqual([])
})

test('handles unknown storages and garbage', () => {
  expect(subjectsOf(rule, of('gone:iso/debian.iso,media=cdrom'))).toEqual([])
  for (const value of odd) expect(subjectsOf(rule, of(value))).toEqual([])
})
