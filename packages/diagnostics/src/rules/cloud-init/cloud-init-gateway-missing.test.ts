import { expect, test } from 'vitest'
import { cloudInitVmInputs, twoCards } from '../../testing/cloud-init.ts'
import { malformedValues, template, vmInputs } from '../../testing/guests.ts'
import { subjectsOf } from '../../testing/inputs.ts'
import { cloudInitGatewayMissing as rule } from './cloud-init-gateway-missing.ts'

const fixed = 'ip=192.0.2.7/24'

test('accepts a gateway, or automatic addresses, on any interface', () => {
  expect(subjectsOf(rule, cloudInitVmInputs({ ipconfig0: `${fixed},gw=192.0.2.1` }))).toEqual([])
  expect(subjectsOf(rule, cloudInitVmInputs({ ipconfig0: 'ip=dhcp' }))).toEqual([])
  for (const other of ['ip=dhcp', 'ip=198.51.100.7/24,gw=198.51.100.1', 'ip6=auto'])
    expect(subjectsOf(rule, cloudInitVmInputs({ ...twoCards, ipconfig0: fixed, ipconfig1: other }))).toEqual([])
  expect(subjectsOf(rule, cloudInitVmInputs({ ipconfig0: `${fixed},ip6=2001:db8::7/64,gw6=fe80::1` }))).toEqual([])
})

test('reports a guest without any gateway', () => {
  expect(subjectsOf(rule, cloudInitVmInputs({ ipconfig0: fixed }))).toEqual(['guest/100'])
  expect(
    subjectsOf(rule, cloudInitVmInputs({ ...twoCards, ipconfig0: fixed, ipconfig1: 'ip=198.51.100.7/24' })),
  ).toHaveLength(1)
})

test('ignores custom network data, guests without a drive, and templates', () => {
  expect(subjectsOf(rule, cloudInitVmInputs({ ipconfig0: fixed, cicustom: 'network=nas:snippets/n.yaml' }))).toEqual([])
  expect(subjectsOf(rule, vmInputs({ ipconfig0: fixed }))).toEqual([])
  expect(subjectsOf(rule, cloudInitVmInputs({ ipconfig0: fixed }, template))).toEqual([])
})

test('reports nothing for malformed values', () => {
  for (const ipconfig0 of malformedValues) expect(subjectsOf(rule, cloudInitVmInputs({ ipconfig0 }))).toEqual([])
  for (const ip of malformedValues) expect(subjectsOf(rule, cloudInitVmInputs({ ipconfig0: `ip=${ip}` }))).toEqual([])
})
