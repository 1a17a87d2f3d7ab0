import { expect, test } from 'vitest'
import { cloudInitVmInputs } from '../../testing/cloud-init.ts'
import { containerInputs, malformedValues, template } from '../../testing/guests.ts'
import { subjectsOf } from '../../testing/inputs.ts'
import { cloudInitNameserverComma as rule } from './cloud-init-nameserver-comma.ts'

test('accepts one server, several with spaces, and none', () => {
  for (const nameserver of ['192.0.2.1', '192.0.2.1 192.0.2.2', '2001:db8::1 192.0.2.1'])
    expect(subjectsOf(rule, cloudInitVmInputs({ nameserver }))).toEqual([])
  expect(subjectsOf(rule, cloudInitVmInputs({}))).toEqual([])
})

test('reports several servers with commas', () => {
  expect(subjectsOf(rule, cloudInitVmInputs({ nameserver: '192.0.2.1,192.0.2.2' }))).toEqual(['guest/100'])
  expect(subjectsOf(rule, cloudInitVmInputs({ nameserver: '192.0.2.1 192.0.2.2,192.0.2.3' }))).toHaveLength(1)
})

test('ignores containers and odd input', () => {
  expect(subjectsOf(rule, containerInputs({ nameserver: 'a,b' }))).toEqual([])
  for (const nameserver of malformedValues) expect(subjectsOf(rule, cloudInitVmInputs({ nameserver }))).toEqual([])
})

test('reports a template too', () => {
  expect(subjectsOf(rule, cloudInitVmInputs({ nameserver: 'a,b' }, template))).toEqual(['guest/100'])
})
