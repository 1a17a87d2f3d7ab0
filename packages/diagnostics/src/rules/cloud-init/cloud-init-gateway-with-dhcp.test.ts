import { expect, test } from 'vitest'
import { cloud } from '../../testing/cloud-init.ts'
import { odd, template, vm } from '../../testing/guests.ts'
import { findingsOf, subjectsOf } from '../../testing/inputs.ts'
import { cloudInitGatewayWithDhcp as rule } from './cloud-init-gateway-with-dhcp.ts'

test('accepts either a gateway or DHCP', () => {
  for (const ipconfig0 of ['ip=dhcp', 'ip=192.0.2.7/24,gw=192.0.2.1', 'ip=dhcp,ip6=2001:db8::7/64,gw6=2001:db8::1'])
    expect(subjectsOf(rule, cloud({ ipconfig0 }))).toEqual([])
})

test('reports both together', () => {
  expect(findingsOf(rule, cloud({ ipconfig0: 'ip=dhcp,gw=192.0.2.1' }))).toMatchObject([
    { severity: 'warning', params: { guest: '100', keys: 'ipconfig0' } },
  ])
  for (const ipconfig0 of ['ip6=auto,gw6=fe80::1', 'gw6=fe80::1,ip6=dhcp'])
    expect(subjectsOf(rule, cloud({ ipconfig0 }))).toHaveLength(1)
})

test('has a lower severity without a drive, and ignores templates and custom network data', () => {
  const ipconfig0 = 'ip=dhcp,gw=192.0.2.1'
  expect(findingsOf(rule, vm({ ipconfig0 }))[0]?.severity).toBe('notice')
  expect(subjectsOf(rule, cloud({ ipconfig0 }, template))).toEqual([])
  expect(subjectsOf(rule, cloud({ ipconfig0, cicustom: 'network=nas:snippets/n.yaml' }))).toEqual([])
})

test('handles odd input', () => {
  for (const ipconfig0 of [...odd, 'ip=dhcp,gw=']) expect(subjectsOf(rule, cloud({ ipconfig0 }))).toEqual([])
})
