import { expect, test } from 'vitest'
import { cloudInitVmInputs } from '../../testing/cloud-init.ts'
import { malformedValues, template, vmInputs } from '../../testing/guests.ts'
import { findingsOf, subjectsOf } from '../../testing/inputs.ts'
import { cloudInitGatewayOutside as rule } from './cloud-init-gateway-outside.ts'

const of = (ip: string, gw: string) => cloudInitVmInputs({ ipconfig0: `ip=${ip},gw=${gw}` })

test('accepts every gateway inside the network', () => {
  expect(subjectsOf(rule, of('192.0.2.7/24', '192.0.2.254'))).toEqual([])
  expect(subjectsOf(rule, of('192.0.2.130/25', '192.0.2.129'))).toEqual([])
  expect(subjectsOf(rule, cloudInitVmInputs({ ipconfig0: 'ip=dhcp' }))).toEqual([])
})

test('reports a gateway outside the network', () => {
  expect(findingsOf(rule, of('192.0.2.7/24', '192.0.3.1'))).toMatchObject([
    { severity: 'warning', params: { guest: '100', keys: 'ipconfig0' } },
  ])
  expect(subjectsOf(rule, of('192.0.2.130/25', '192.0.2.1'))).toHaveLength(1)
})

test('has a lower severity for a /32 address, which some hosting providers assign', () => {
  expect(findingsOf(rule, of('192.0.2.7/32', '192.0.2.1'))[0]?.severity).toBe('notice')
})

test('ignores custom network data, guests without a drive, and templates', () => {
  const ipconfig0 = 'ip=192.0.2.7/24,gw=192.0.3.1'
  expect(subjectsOf(rule, cloudInitVmInputs({ ipconfig0, cicustom: 'network=nas:snippets/n.yaml' }))).toEqual([])
  expect(subjectsOf(rule, vmInputs({ ipconfig0 }))).toEqual([])
  expect(subjectsOf(rule, cloudInitVmInputs({ ipconfig0 }, template))).toEqual([])
})

test('reports nothing for malformed values', () => {
  for (const value of malformedValues) expect(subjectsOf(rule, of(value, '192.0.2.1'))).toEqual([])
  for (const value of malformedValues) expect(subjectsOf(rule, of('192.0.2.7/24', value))).toEqual([])
})
