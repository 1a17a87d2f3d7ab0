import { imageCatalog, findImage, prebuiltSystems } from '@steward/images'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { createWebClient } from '../apps/bff/src/runtime/web-client.ts'
import { checkImageAvailability, checkSystemAvailability } from './check-catalog.ts'
import { startSimulator, type Simulator } from '@steward/testing/start-simulator'

let simulator: Simulator
beforeAll(async () => {
  simulator = await startSimulator(['--scenario', 'single-node'])
})
afterAll(() => simulator.stop())
const outside = () => createWebClient({ proxy: simulator.control, timeoutMs: 1000 })

test('every image is found with its checksum, by every strategy and at its mirrors', async () => {
  for (const image of imageCatalog) expect(await checkImageAvailability(image, outside()), image.id).toEqual([])
  for (const system of prebuiltSystems) expect(await checkSystemAvailability(system, outside()), system.id).toEqual([])
})

test('files that have moved are reported', async () => {
  const debian = findImage('debian-13')
  if (!debian) throw new Error('no Debian')
  const elsewhere = { ...debian, sums: 'nope' }
  expect(await checkImageAvailability(elsewhere, outside())).toEqual(['builds: 404 Not Found', 'latest: 404 Not Found'])
  await simulator.event('vendor-trouble', { host: 'cloud.debian.org', how: 'away' })
  expect(await checkImageAvailability(debian, outside())).toContain('latest: 503 Service Unavailable')
  await simulator.event('vendor-trouble', { host: 'cloud.debian.org', how: 'slow' })
  expect(await checkImageAvailability(debian, outside())).toContain('latest: no answer in time')
})
