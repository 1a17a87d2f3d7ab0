import { expect, test } from 'vitest'
import { emptyObservations, parseObservations, serializeObservations } from './observations.ts'
import { observeVms } from './vm-observations.ts'

const guests = new Set(['100'])
const readings = (readAt: number, OldVersion: string, answers: boolean) => ({
  nodePackages: {
    read: new Map([
      ['alder', { readAt, call: '', value: [{ Package: 'pve-qemu-kvm', Version: '11.0.0-1', OldVersion }] }],
    ]),
  },
  agents: { read: new Map([['100', { readAt, call: '', value: { answers, message: null, since: readAt } }]]) },
})

test('the former QEMU and an agent’s last answer outlast a restart, but the answer not its guest', () => {
  const first = observeVms(emptyObservations, readings(10, '10.1.2-4', true), guests)
  const later = readings(20, '10.1.2-5', false)
  const second = observeVms(parseObservations(serializeObservations(first, null, null)), later, guests)
  expect(second.qemuPackages?.get('alder')?.replaced).toEqual({ version: '10.1.2-4', until: 10 })
  expect(second.agentAnsweredAt?.get('100')).toBe(10)
  expect(observeVms(second, later, guests)).toBe(second)
  expect(observeVms(second, later, new Set()).agentAnsweredAt?.size).toBe(0)
  expect(observeVms(second, later, guests, new Map([['100', 15]])).agentAnsweredAt?.size).toBe(0)
})
