import { contract } from '@steward/contracts/schemas'
import { expect, test, vi } from 'vitest'
import { fakeActor } from '../../changes/runs/testing/fake-actor.ts'
import { createGuestUpdateService } from './service.ts'

test.each([
  [null, {}, 'VM.PowerMgmt'],
  [{}, { reboot: true }, 'VM.PowerMgmt'],
  [{}, { rollBack: true }, 'VM.Snapshot'],
])('changing the settings from %j to %j needs %s', async (before, settings, lacks) => {
  const records = { guest: () => ({ settings: before }), saveSettings: vi.fn() }
  const service = createGuestUpdateService({ clock: { now: () => 0 }, records } as never)
  await expect(service.saveSettings(fakeActor({ lacks }), [{ vmid: 101, settings }] as never)).rejects.toThrow(lacks)
  expect(records.saveSettings).not.toHaveBeenCalled()
})

test('updates can be turned on for as many guests as the daily check can list', () => {
  const settings = { rollBack: true, reboot: true, isCritical: false, backupStorage: null }
  const guests = Array.from({ length: 1000 }, (_, at) => ({ vmid: 100 + at, settings }))
  expect(contract.saveGuestUpdateSettings.body.safeParse({ guests }).error).toBeUndefined()
})
