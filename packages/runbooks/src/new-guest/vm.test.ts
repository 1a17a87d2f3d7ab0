import type { NodeRow } from '@steward/contracts'
import { expect, test } from 'vitest'
import type { FormContext, FieldValue } from '../form/field-types.ts'
import { fieldsOf, formOf, updateSuggestions } from '../form/form.ts'
import { vmCreate } from './vm.ts'

const form = formOf(vmCreate)
if (!form) throw new Error('no form')
const about = (typed: Record<string, FieldValue>, hvm: boolean | null = true): FormContext => ({
  typed: { node: 'ash', from: 'iso', ...typed },
  nodes: [{ name: 'ash', hvm, state: 'online' } as NodeRow],
  guests: [],
  storages: [],
  guest: null,
  config: null,
  inside: null,
})
const suggested = (name: string, known: FormContext) =>
  updateSuggestions(form, known, { written: new Set(), before: new Map() }).get(name)?.value

test.each([
  ['Windows 11 24H2 English.iso', 'windows'],
  ['Win11_24H2_x64.iso', 'windows'],
  ['en-us_windows_server_2025_x64.iso', 'windows'],
  ['debian-13.1.0-amd64-netinst.iso', 'linux'],
  ['ubuntu-24.04-live-server.iso', 'linux'],
  ['OPNsense-25.7-dvd-amd64.iso', 'other'],
  ['darwin-10.iso', undefined],
  ['tools.iso', undefined],
])('for the image %s, the form suggests %s', (file, system) => {
  expect(suggested('system', about({ iso: `local:iso/${file}` }))).toBe(system)
  const url = `https://downloads.example.org/${encodeURIComponent(file).replaceAll('%20', '_')}`
  expect(suggested('system', about({ from: 'url', url }))).toBe(system)
})

test('KVM is suggested as off, and shown, if the node does not support it', () => {
  const kvm = fieldsOf(form).find(({ name }) => name === 'kvm')
  const rare = (known: FormContext) => (typeof kvm?.advanced === 'function' ? kvm.advanced(known) : kvm?.advanced)
  const without = about({}, false)
  expect([suggested('kvm', without), rare(without)]).toEqual([false, false])
  expect(kvm?.why?.('', without)).toMatchObject({ key: 'kvm.proposed-off', params: { node: 'ash' } })
  for (const hvm of [true, null]) expect([suggested('kvm', about({}, hvm)), rare(about({}, hvm))]).toEqual([true, true])
})
