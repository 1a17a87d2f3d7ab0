import { expect, test } from 'vitest'
import { createBoardService } from './service.ts'

test.each<[{ device?: object; pinHash?: null }, string]>([
  [{}, 'started'],
  [{ device: { isLocked: true } }, 'signed-out'],
  [{ device: { board: null } }, 'signed-out'],
  [{ device: { board: 'den' } }, 'not-now'],
  [{ pinHash: null }, 'not-now'],
])('a press with the right PIN and %j ends as %s', async ({ device, pinHash = 'hash' }, expected) => {
  const tiles = [{ id: 'films', watches: [], actions: ['start'] }]
  const service = createBoardService({
    store: {
      list: async () => [
        { id: 'hall', pinHash, tiles },
        { id: 'den', pinHash, tiles: [] },
      ],
    },
    devices: { find: async () => ({ board: 'hall', ...device }), tryPin: async () => ({ isRight: true }) },
    presses: { press: async () => ({ result: 'started', runs: [] }) },
    pages: {},
    auditSettings() {},
  } as never)
  const pressed = service.press('key', { tile: 'films', action: 'start', pin: '', key: '' }, '')
  expect(await pressed.then(({ result }) => result).catch(({ code }) => code)).toBe(expected)
})
