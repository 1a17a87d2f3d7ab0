import { expect, test } from 'vitest'
import { keyedTestReadings, guest, testReading } from '../testing/inputs.ts'
import { scanConfigs, scanVms, nullIfEmpty } from './scan-configs.ts'

const config = (values: Record<string, string>) => ({ values, pending: [] })
const facts = {
  guests: testReading([guest(102), guest(101), guest(103, { kind: 'lxc' }), guest(104, { template: true })]),
  guestConfigs: keyedTestReadings({
    '101': config({ args: 'x' }),
    '102': config({}),
    '103': config({ args: 'y' }),
    '104': config({ args: 'z' }),
  }),
}

test('returns results with their guests, sorted by VMID, without templates', () => {
  const args = scanConfigs(({ values }) => values['args'] ?? null)
  expect(args(facts).map(({ item, held }) => [item.guest.id, held])).toEqual([
    ['101', 'x'],
    ['103', 'y'],
  ])
})

test('a scan for VMs leaves out containers, and one that is registered later still runs', () => {
  const machines = scanVms(({ values }) => values['args'] ?? null)
  expect(machines(facts).map(({ held }) => held)).toEqual(['x'])
})

test('each configuration is scanned once, however often the lists change', () => {
  let looks = 0
  const counting = scanConfigs(() => {
    looks += 1
    return null
  })
  expect(counting(facts)).toEqual([])
  expect(counting({ ...facts, guests: testReading([...facts.guests.value]) })).toEqual([])
  expect(looks).toBe(3)
})

test('a scan that throws only affects its own rule', () => {
  const broken = scanConfigs(() => {
    throw new Error('torn')
  })
  const whole = scanConfigs(({ values }) => nullIfEmpty(Object.keys(values)))
  expect(() => broken(facts)).toThrow('torn')
  expect(whole(facts)).toHaveLength(2)
})
