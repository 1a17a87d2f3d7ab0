import { expect, test, vi } from 'vitest'
import { testTile } from './testing/helpers.ts'
import { createBoardTokens } from './tokens.ts'

const power = { 'VM.Audit': 1, 'VM.PowerMgmt': 1 }
const tiles = [testTile('1', 'Films', '101', { actions: ['start'] }), testTile('2', 'Mail', '102', { actions: [] })]

test.each([
  ['steward-board@pve', { '/vms/101': power }, true],
  ['root@pam', { '/vms/101': power }, false],
  ['steward-board@pve', { '/vms/101': { ...power, 'VM.Allocate': 1 } }, false],
  ['steward-board@pve', { '/vms/101': power, '/vms/102': power }, false],
  ['steward-board@pve', { '/vms': power }, false],
])('a pasted token of %s with %j is stored: %s', async (user, data, isStored) => {
  const saveAccess = vi.fn()
  const tokens = await createBoardTokens({
    onClusterRemoved() {},
    store: { access: async () => [], saveAccess },
  } as never)
  const cluster = { record: { id: tiles[0]?.watches[0]?.cluster }, api: () => ({ call: async () => ({ data }) }) }
  const result = await tokens
    .paste({ tiles } as never, cluster as never, `${user}!hall=01234567-89ab-cdef-0123-456789abcdef`)
    .catch(({ code }) => code)
  expect(result).toBe(isStored ? `${user}!hall` : 'token-refused')
  expect(saveAccess).toHaveBeenCalledTimes(Number(isStored))
})

test('a token serves one board in one cluster, and is revoked with that board only', async () => {
  const rows = ['hall', 'den'].map((board) => ({
    board,
    cluster: 'lab',
    identity: `steward-board@pve!${board}`,
    token: board,
  }))
  const tokens = await createBoardTokens({
    onClusterRemoved() {},
    store: { access: async () => rows },
    registry: { find: () => ({}) },
  } as never)
  expect([tokens.has('den', 'lab'), tokens.has('den', 'office'), tokens.has('shed', 'lab')]).toEqual([
    true,
    false,
    false,
  ])
  expect(tokens.ticketOf('lab', 'steward-board@pve!den')).toMatchObject({ token: 'den' })
  expect(tokens.ticketOf('office', 'steward-board@pve!den')).toBeNull()
  const call = vi.fn(async (_name: string, _args: object) => ({ data: [] }))
  await tokens.remove('den', () => ({ call }) as never)
  expect(call.mock.calls.filter(([name]) => name === 'tokenDelete')).toEqual([
    ['tokenDelete', { userid: 'steward-board@pve', tokenid: 'den' }],
  ])
})
