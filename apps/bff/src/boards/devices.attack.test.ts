import { expect, test } from 'vitest'
import { generateEncryptionKey, createSecretCipher } from '../data/store/secret-cipher.ts'
import type { HouseholdBoardStore, StoredDevice } from '../data/store/tables/boards.ts'
import { testClock } from '../testing/steward.ts'
import { createBoardDeviceService } from './devices.ts'

test('a stolen tablet that is removed during a PIN check stays removed', async () => {
  const held = new Map<string, StoredDevice>()
  const store: Pick<HouseholdBoardStore, 'devices' | 'saveDevice' | 'removeDevice'> = {
    devices: async () => [...held.values()],
    saveDevice: async (device) => void held.set(device.id, device),
    removeDevice: async (id) => void held.delete(id),
  }
  const devices = createBoardDeviceService({
    store: store as HouseholdBoardStore,
    clock: testClock(),
    seal: createSecretCipher(generateEncryptionKey()),
    onRollback: async () => {},
  })
  const { device } = await devices.open(undefined, '192.0.2.1')
  await devices.approve(device.code, 'Hall', 'board')
  const looks = Promise.withResolvers<void>()
  const looked = Promise.withResolvers<boolean>()
  const tried = devices.tryPin(device.id, () => {
    looks.resolve()
    return looked.promise
  })
  await looks.promise
  const removed = devices.remove(device.id)
  looked.resolve(false)
  await Promise.all([tried, removed])
  expect(await store.devices()).toEqual([])
})
