import { expect, test } from 'vitest'
import { cloudInitVmInputs } from '../../testing/cloud-init.ts'
import { malformedValues, template, vmInputs } from '../../testing/guests.ts'
import { findingsOf, subjectsOf } from '../../testing/inputs.ts'
import { cloudInitGatewayWithDhcp as rule } from './cloud-init-gateway-with-dhcp.ts'

test('accepts either a gateway or DHCP', () => {
  for (const ipconfig0 of ['ip=dhcp', 'ip=192.0.2.7/24,gw=192.0.2.1', 'ip=dhcp,ip6=2001:db8::7/64,gw6=2001:db8::1'])
    expect(subjectsOf(rule, cloudInitVmInputs({ ipconfig0 }))).toEqual([])
})

test('reports both together', () => {
  expect(findingsOf(rule, cloudInitVmInputs({ ipconfig0: 'ip=dhcp,gw=192.0.2.1' }))).toMatchObject([
    { severity: 'warning', params: { guest: '100', keys: 'ipconfig0' } },
  ])
  for (const ipconfig0 of ['ip6=auto,gw6=fe80::1', 'gw6=fe80::1,ip6=dhcp'])
    expect(subjectsOf(rule, cloudInitVmInputs({ ipconfig0 }))).toHaveLength(1)
})

test('has a lower severity without a drive, and ignores custom network data', () => {
  const ipconfig0 = 'ip=dhcp,gw=192.0.2.1'
  expect(findingsOf(rule, vmInputs({ ipconfig0 }))[0]?.severity).toBe('notice')
  expect(subjectsOf(rule, cloudInitVmInputs({ ipconfig0, cicustom: 'network=nas:snippets/n.yaml' }))).toEqual([])
})

test('reports nothing for malformed values', () => {
  for (const ipconfig0 of [...malformedValues, 'ip=dhcp,gw='])
    expect(subjectsOf(rule, cloudInitVmInputs({ ipconfig0 }))).toEqual([])
})

test('reports a template too', () => {
  const ipconfig0 = 'ip=dhcp,gw=192.0.2.1'
  expect(subjectsOf(rule, cloudInitVmInputs({ ipconfig0 }, template))).toEqual(['guest/100'])
})
