import { catalog, findImage, systems } from '@steward/images'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { createOutside } from '../apps/bff/src/outbound/internet/outside.ts'
import { checkImage, checkSystem } from './check-catalog.ts'
import { startSimulator, type Simulator } from '@steward/testing/start-simulator'

let simulator: Simulator
beforeAll(async () => {
  simulator = await startSimulator(['--scenario', 'single-node'])
})
afterAll(() => simulator.stop())
const outside = () => createOutside({ proxy: simulator.control, timeoutMs: 1000 })

test('every image is found with its checksum, by every strategy and at its mirrors', async () => {
  for (const image of catalog) expect(await checkImage(image, outside()), image.id).toEqual([])
  for (const system of systems) expect(await checkSystem(system, outside()), system.id).toEqual([])
})

test('files that have moved are reported', async () => {
  const debian = findImage('debian-13')
  if (!debian) throw new Error('no Debian')
  const elsewhere = { ...debian, sums: 'nope' }
  expect(await checkImage(elsewhere, outside())).toEqual(['builds: 404 Not Found', 'latest: 404 Not Found'])
  await simulator.event('vendor-trouble', { host: 'cloud.debian.org', how: 'away' })
  expect(await checkImage(debian, outside())).toContain('latest: 503 Service Unavailable')
  await simulator.event('vendor-trouble', { host: 'cloud.debian.org', how: 'slow' })
  expect(await checkImage(debian, outside())).toContain('latest: no answer in time')
})
