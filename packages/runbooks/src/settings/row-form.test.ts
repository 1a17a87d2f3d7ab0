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

test.each([
  ['a row', findRowForm('guest-config', ['memory'])],
  ['the whole form', findForm('guest-config')],
])('in %s a plain number is MiB, and units are accepted', (_, form) => {
  expect(filled(form, {}).typed).toMatchObject({ memory: '6144' })
  expect(filled(form, { memory: '4096' }).input).toEqual({ vmid: 101, memory: 4096 })
  expect(filled(form, { memory: '1,5 GiB' }).input).toEqual({ vmid: 101, memory: 1536 })
  expect(filled(form, { memory: 'much' }).problems['memory']?.key).toBe('rule.size')
})

test('a disk is judged by its size in GiB, whichever unit was typed', () => {
  const grow = (gib: string) => filled(findRowForm('guest-disk-grow'), { disk: 'scsi0', gib })
  expect(grow('1T')).toMatchObject({ input: { gib: 1024 }, problems: {} })
  expect(grow('16G').problems['gib']?.key).toBe('disk.larger')
  expect(grow('40,5').problems['gib']?.key).toBe('rule.size')
})
