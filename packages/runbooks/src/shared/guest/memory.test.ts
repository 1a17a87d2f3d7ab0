import { expect, test } from 'vitest'
import { balloonChecks, hotplugChecks } from './memory.ts'

test('memory may not be below the balloon minimum', () => {
  expect(balloonChecks({ memory: '128', balloon: '200' })).toMatchObject([{ level: 'block' }])
  expect(balloonChecks({ memory: 'current=200', balloon: '200' })).toEqual([])
  expect(balloonChecks({ balloon: '600' })).toMatchObject([{ says: { params: { memory: 512 } } }])
})

test.each([
  [512, 1024],
  [3000, 3072],
  [3072, null],
  [17_408, null],
  [17_920, 18_432],
])('with memory hotplug, %i MiB has to become %s', (memory, fitting) => {
  const [check] = hotplugChecks({ hotplug: 'disk,memory', numa: '1', memory: String(memory) })
  expect(check?.says.params?.['fitting'] ?? null).toBe(fitting)
})

test('memory hotplug needs NUMA, and is off by default', () => {
  expect(hotplugChecks({ hotplug: 'memory', memory: '2048' })[0]?.says.key).toBe('memory.needs-numa')
  expect(hotplugChecks({ hotplug: '1', memory: '3000' })).toEqual([])
})
