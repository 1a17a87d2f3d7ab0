import { expect, test, vi } from 'vitest'
import { fakeActor } from '../runs/testing/fake-actor.ts'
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
