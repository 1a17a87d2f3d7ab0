import { expect, test } from 'vitest'
import type { FormContext, FieldValue } from '../form/field-types.ts'
import { fieldOf } from '../form/fields.ts'
import { TemplateInput } from './input.ts'

const about = (typed: Record<string, FieldValue>): FormContext => ({
  typed,
  guests: [],
  nodes: [],
  storages: [],
  guest: null,
  config: null,
  inside: null,
})
const suggested = (typed: Record<string, FieldValue>) => ({
  name: fieldOf(TemplateInput.shape.name)?.suggest?.(about(typed)),
  user: fieldOf(TemplateInput.shape.user)?.suggest?.(about(typed)),
})

test('a template is named after its image, and its user is the distribution’s default', () => {
  expect(suggested({ image: 'ubuntu-24.04' })).toEqual({ name: 'ubuntu-2404', user: 'ubuntu' })
  const url = 'https://downloads.example.org/noble/ubuntu_24-minimal.img'
  expect(suggested({ image: 'url', url })).toEqual({ name: 'ubuntu-24-minimal', user: 'ubuntu' })
  expect(suggested({ image: 'file', file: 'local:import/my_server.qcow2' })).toEqual({ name: 'my-server', user: '' })
  // Values that were typed for another source do not apply to this image.
  expect(suggested({ image: 'file', url })).toEqual({ name: 'template', user: '' })
})
