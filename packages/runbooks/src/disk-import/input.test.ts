import type { NodeRow } from '@steward/contracts'
import { prebuiltSystems } from '@steward/images'
import { expect, test } from 'vitest'
import type { FormContext, DiskImageDetails, FieldValue } from '../form/field-types.ts'
import { fieldsOf, formOf, isShown } from '../form/form.ts'
import { diskImport } from './import.ts'

const form = formOf(diskImport)
if (!form) throw new Error('no form')
const node = { name: 'ash', version: '9.2.11' } as NodeRow
const about = (typed: Record<string, FieldValue>, inside: DiskImageDetails | null = null): FormContext => ({
  typed: { to: 'new', node: 'ash', from: 'file', source: 'local', ...typed },
  inside,
  nodes: [node],
  guests: [],
  storages: [],
  guest: null,
  config: null,
})
const field = (name: string) => {
  const found = fieldsOf(form).find((candidate) => candidate.name === name)
  if (!found) throw new Error(`no field ${name}`)
  return found
}
const suggested = (name: string, known: FormContext) => field(name).suggest?.(known)
const empty: DiskImageDetails = { name: null, cores: null, memory: null, system: null, boots: null, bytes: null }

test('each ready-made system can be chosen', () => {
  const { kind, ...rest } = field('appliance')
  expect(kind).toBe('choice')
  expect('choices' in rest && rest.choices.map(({ value }) => value)).toEqual(prebuiltSystems.map(({ id }) => id))
})

test('the suggested firmware is the one that the disk was made for, and another one causes a warning (13)', () => {
  const seen = about({}, { ...empty, boots: 'uefi' })
  expect(suggested('firmware', seen)).toBe('uefi')
  expect(field('firmware').why?.('uefi', seen)).toMatchObject({ key: 'import.boots-uefi' })
  expect(field('firmware').remark?.('bios', seen)).toMatchObject({ key: 'import.firmware-against' })
  expect(suggested('firmware', about({}, { ...empty, boots: 'both' }))).toBe('bios')
  // Another file was chosen since, and its firmware is not known.
  expect(suggested('firmware', about({}))).toBe('auto')
})

test('any file name leads to a VM name that PVE accepts', () => {
  expect(suggested('name', about({ file: 'local:import/My_Server (old).qcow2' }))).toBe('My-Server-old')
  expect(suggested('name', about({ from: 'url', url: 'https://example.org/a/pfSense-2.8.img', file: 'x' }))).toBe(
    'pfSense-2-8',
  )
})

test('compressed images are uploaded, and before 8.4 as an ISO image', () => {
  const { shown: _, ...file } = field('file')
  expect(isShown(field('file'), about({ from: 'system', appliance: 'freebsd' }))).toBe(true)
  expect(isShown(field('file'), about({ from: 'system', appliance: 'haos' }))).toBe(false)
  if (file.kind !== 'file') throw new Error('not a file')
  expect(file.to(about({}))).toMatchObject({ content: 'import' })
  expect(file.to({ ...about({}), nodes: [{ ...node, version: '8.2.4' }] })).toMatchObject({ content: 'iso' })
})
