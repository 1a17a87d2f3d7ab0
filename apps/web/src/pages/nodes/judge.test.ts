import { expect, test } from 'vitest'
import { certificateState } from './certificates.ts'
import { serviceState, serviceTone } from './services.ts'

test('only a service that is enabled and dead is missed', () => {
  const service = (state: string, active: string, unit: string) =>
    serviceState({ service: 'x', name: 'x', state, 'active-state': active, 'unit-state': unit })
  expect(service('running', 'active', 'disabled')).toBe('running')
  expect(service('dead', 'inactive', 'enabled')).toBe('dead')
  expect(service('dead', 'failed', 'enabled')).toBe('failed')
  expect(service('dead', 'inactive', 'masked')).toBe('off')
  expect(service('dead', 'inactive', 'not-found')).toBe('absent')
  expect(service('exited', 'active', 'static')).toBe('oneshot')
})

test('corosync has nothing to do on a node without a cluster', () => {
  const corosync = { service: 'corosync', name: 'corosync', state: 'dead', 'unit-state': 'enabled' }
  expect(serviceState(corosync, true)).toBe('off')
  expect(serviceState(corosync)).toBe('dead')
  expect(serviceState({ ...corosync, state: 'failed' }, true)).toBe('failed')
})

test('a stopped service is coloured only if the rule reports it', () => {
  const toneOf = (service: string) =>
    serviceTone({ service, name: service, state: 'dead', 'unit-state': 'enabled' }, false)
  expect(['ksmtuned', 'proxmox-firewall', 'pvescheduler', 'pveproxy'].map(toneOf)).toEqual([
    null,
    null,
    'warn',
    'critical',
  ])
})

test('a certificate’s state follows from the days until it expires', () => {
  const now = 1_000_000
  expect(certificateState(now + 86_400 * 400, now)).toEqual({ state: 'fine', days: 400 })
  expect(certificateState(now + 86_400 * 3, now).state).toBe('soon')
  expect(certificateState(now - 1, now).state).toBe('over')
  expect(certificateState(undefined, now).state).toBe('unknown')
})
