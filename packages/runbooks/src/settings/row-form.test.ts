import { expect, test } from 'vitest'
import type { FormContext, FieldValue } from '../form/field-types.ts'
import { parseForm, findForm, findRowForm, initialFieldValues, type RunForm } from '../forms.ts'

const config = { memory: '6144', scsi0: 'local:101/vm-101-disk-0.raw,size=32G' }
const nothing = { guests: [], nodes: [], storages: [], guest: null, inside: null }

function filled(form: RunForm | null, typed: Record<string, FieldValue>) {
  if (!form) throw new Error('no form')
  const about: FormContext = {
    ...nothing,
    config,
    typed: { ...initialFieldValues(form, { config }, 0), vmid: '101', ...typed },
  }
  return { ...parseForm(form, about), typed: about.typed }
}

test('a row shows memory in GiB, and sends MiB', () => {
  const row = findRowForm('guest-config', ['memory'])
  expect(filled(row, {}).typed).toEqual({ vmid: '101', memory: '6' })
  expect(filled(row, { memory: '8' }).input).toEqual({ vmid: 101, memory: 8192 })
  expect(filled(row, { memory: '512 MiB' }).input).toEqual({ vmid: 101, memory: 512 })
  expect(filled(row, { memory: 'much' }).problems['memory']?.key).toBe('rule.size')
})

test('in the whole form a plain number is still MiB, and units are accepted', () => {
  const form = findForm('guest-config')
  expect(filled(form, { memory: '3072' }).input).toEqual({ vmid: 101, memory: 3072 })
  expect(filled(form, { memory: '1,5 GiB' }).input).toEqual({ vmid: 101, memory: 1536 })
})

test('a disk is judged by its size in GiB, whichever unit was typed', () => {
  const grow = (gib: string) => filled(findRowForm('guest-disk-grow'), { disk: 'scsi0', gib })
  expect(grow('1T')).toMatchObject({ input: { gib: 1024 }, problems: {} })
  expect(grow('16G').problems['gib']?.key).toBe('disk.larger')
  expect(grow('40,5').problems['gib']?.key).toBe('rule.size')
})

test('a row that shows MiB reads a plain number as MiB', () => {
  const row = findRowForm('guest-config', ['memory'], { memory: '64' })
  expect(filled(row, { memory: '128' }).input).toEqual({ vmid: 101, memory: 128 })
  expect(filled(findRowForm('guest-config', ['memory'], config), { memory: '8' }).input['memory']).toBe(8192)
})
