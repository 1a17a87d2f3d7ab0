import { expect, test } from 'vitest'
import { createReadingAccountService } from './reading-account-service.ts'

test.each<
  [{ isWanted?: boolean; madeReader?: boolean; tokens?: object[]; acl?: object[]; roles?: object[] }, string[]]
>([
  [{}, ['tokenDelete', 'userDelete', 'roleDelete']],
  [
    { roles: [{ roleid: 'StewardReader' }, { roleid: 'StewardSysSyslog' }] },
    ['tokenDelete', 'userDelete', 'roleDelete', 'roleDelete'],
  ],
  [{ isWanted: false }, []],
  [{ madeReader: false }, []],
  [{ acl: [{ roleid: 'Other' }, { roleid: 'StewardReader' }] }, ['tokenDelete', 'userDelete']],
  [{ tokens: [{}], acl: [{ roleid: 'StewardReader' }] }, ['tokenDelete']],
])(
  'disconnecting removes only what Steward created and nobody else uses: %j',
  async (
    { isWanted = true, madeReader = true, tokens = [], acl = [], roles = [{ roleid: 'StewardReader' }] },
    expected,
  ) => {
    const writes: string[] = []
    const call = async (name: string) => ({ data: { tokens, acl, roles }[name] ?? writes.push(name) })
    const cluster = {
      record: { madeReader, token: 'steward@pve!reading=secret' },
      api: () => ({ call }),
    }
    const deps = { registry: { get: () => cluster, remove() {} }, onRemoved() {}, heldTokensOf: async () => [] }
    const ignore = async () => {}
    await createReadingAccountService(deps as never, ignore, ignore).remove('lab', { removeReader: isWanted }, {
      auth: {},
    } as never)
    expect(writes).toEqual(expected)
  },
)

function withTokens(refused = 'nothing') {
  const removed: string[] = []
  const state = { removed, isConnected: true }
  async function call(name: string, { tokenid = '' }) {
    if ([name, tokenid].includes(refused)) throw new Error('Permission check failed')
    return { data: name === 'tokenDelete' ? removed.push(tokenid) : [] }
  }
  const cluster = { record: { madeReader: true, token: 'steward@pve!reading=secret' }, api: () => ({ call }) }
  const held = ['reader', 'ups', 'board', 'restore-tests', 'schedule'].map((kind) => ({
    kind,
    token: `ann@pve!${kind}`,
  }))
  const registry = { get: () => cluster, remove: () => (state.isConnected = false) }
  const ignore = async () => {}
  const deps = { registry, onRemoved() {}, heldTokensOf: async () => held }
  return { state, service: createReadingAccountService(deps as never, ignore, ignore) }
}
const signedIn = { auth: {} } as never

test.each([
  [{ removeReader: false }, ['schedule', 'board', 'restore-tests', 'ups']],
  [{ removeReader: true }, ['schedule', 'board', 'restore-tests', 'ups', 'reading']],
])('disconnecting with %j sends the calls of its plan', async (choices, removed) => {
  const { state, service } = withTokens()
  const plan = await service.planRemoval('lab', choices.removeReader)
  const { results } = await service.remove('lab', choices, signedIn)
  expect(state).toEqual({ removed, isConnected: false })
  expect(results.map(({ call }) => call)).toEqual(plan)
})

test('a token that cannot be removed keeps the cluster connected, until the user leaves it in PVE', async () => {
  const { state, service } = withTokens('restore-tests')
  expect(await service.remove('lab', { removeReader: true }, signedIn)).toMatchObject({ ok: false })
  await expect(service.remove('lab', { removeReader: false }, { auth: null } as never)).rejects.toThrow('Sign in')
  expect(state).toEqual({ removed: ['schedule', 'board'], isConnected: true })
  await service.remove('lab', { removeReader: true, leavesTokens: true }, { auth: null } as never)
  expect(state).toEqual({ removed: ['schedule', 'board'], isConnected: false })
})

test('a user that cannot be removed does not keep a cluster whose tokens are gone', async () => {
  const { state, service } = withTokens('userDelete')
  await service.remove('lab', { removeReader: true }, signedIn)
  expect(state).toMatchObject({ removed: { length: 5 }, isConnected: false })
})
