import { expect, test } from 'vitest'
import { toMigration } from './migration.ts'

test('a mapped device migrates only if PVE allows it, which is possible from 8.4 on', () => {
  const reply = {
    running: 1 as const,
    local_disks: [],
    local_resources: ['hostpci0'],
    'mapped-resources': ['hostpci0'],
  }
  expect(toMigration(reply)).toMatchObject({ localDevices: [], mappedDevices: ['hostpci0'] })
  const info = (live: 0 | 1) => ({ 'mapped-resource-info': { hostpci0: { name: 'gpu', 'live-migration': live } } })
  expect(toMigration({ ...reply, ...info(1) })).toMatchObject({ localDevices: [], mappedDevices: [] })
  expect(toMigration({ ...reply, ...info(0) })).toMatchObject({ mappedDevices: ['hostpci0'] })
})
