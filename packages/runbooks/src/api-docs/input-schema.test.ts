import { expect, test } from 'vitest'
import * as z from 'zod'
import { size } from '../form/fields.ts'
import { runbooks, adHocBatch } from '../registry.ts'
import { describeInput, listFields } from './input-schema.ts'
import { inputNotes } from './notes.ts'
import { omissionNotesOf } from './omitted-fields.ts'

const inputs = [...runbooks, adHocBatch].map((book) => ({ id: book.id, schema: describeInput(book) }))
const fields = new Map(inputs.flatMap(({ id, schema }) => [[id, schema] as const, ...listFields(schema, `${id} `)]))

test('every runbook and field is described, by its form, by `.describe()` or in notes.ts', () => {
  const undescribed = [...fields].filter(([, { description }]) => !description || description.includes('{{'))
  expect(undescribed.map(([name]) => name)).toEqual([])
})

test('every optional field says what leaving it out means', () => {
  const silent = inputs
    .filter(({ schema }) => !schema.description?.includes('What is left out stays as it is'))
    .flatMap(({ id, schema: { properties = {}, required = [] } }) =>
      Object.keys(properties).flatMap((name) => {
        const { description = '', ...field } = fields.get(`${id} ${name}`) ?? {}
        const isStated = 'default' in field || /Default:|required|leav(e|ing) it out/i.test(description)
        return required.includes(name) || isStated ? [] : `${id} ${name}`
      }),
    )
  expect(silent).toEqual([])
})

test('every note belongs to a field', () => {
  const named = inputs.flatMap(({ id }) =>
    Object.keys({ ...inputNotes[id]?.[1], ...omissionNotesOf(id) }).map((path) => `${id} ${path}`),
  )
  expect(named.filter((name) => !fields.has(name))).toEqual([])
})

test('a form is enough, also for nested fields', () => {
  const input = z.object({ disks: z.array(z.object({ gib: size().default(8) })) })
  const schema = describeInput({ id: 'guest-pool', form: { title: 'field.pool' }, input })
  expect(schema.description).toBe('Resource pool.')
  expect(new Map(listFields(schema)).get('disks.gib')).toMatchObject({
    description: 'Size, in GiB.',
    'x-unit': 'GiB',
    default: 8,
  })
})

test.each([
  ['guest-clones name', '#'],
  ['guest-clones memory', 'in MiB'],
  ['guest-clones copy', '`full`: '],
  ['guest-config swap', 'For containers'],
  ['backup-job-create vmids', 'when `which` is `some`'],
  ['storage-add export', 'when `type` is `nfs`'],
])('%s mentions %s', (name, text) => {
  expect(fields.get(name)?.description).toContain(text)
})

test('lists of VMIDs and retention rules have one name', () => {
  const otherNames = [...fields].filter(
    ([name, { items }]) =>
      / (keep(Last|Count|\w+ly)|last|recent|daily|weekly|monthly)$/.test(name) ||
      (name.endsWith(' guests') && Object(items).type === 'integer'),
  )
  expect(otherNames.map(([name]) => name)).toEqual([])
})
