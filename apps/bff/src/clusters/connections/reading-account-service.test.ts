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
      sharedPoller: () => null,
    }
    const deps = { registry: { get: () => cluster, remove() {} }, onRemoved() {}, heldTokensOf: async () => [] }
    const ignore = async () => {}
    await createReadingAccountService(deps as never, ignore, ignore).remove('lab', isWanted, { auth: {} } as never)
    expect(writes).toEqual(expected)
  },
)

test('disconnecting removes every other token of Steward’s, and the reading token only on request', async () => {
  const removed: unknown[] = []
  const call = async (name: string, args: object) => ({ data: name === 'tokenDelete' ? removed.push(args) : [] })
  const cluster = {
    record: { madeReader: true, token: 'steward@pve!reading=secret' },
    api: () => ({ call }),
    sharedPoller: () => ({ status: () => ({ connection: { state: 'connected' } }) }),
  }
  const held = ['reader', 'board', 'restore-tests', 'ups'].map((kind) => ({ kind, token: `ann@pve!${kind}` }))
  const deps = { registry: { get: () => cluster, remove() {} }, onRemoved() {}, heldTokensOf: async () => held }
  const ignore = async () => {}
  await createReadingAccountService(deps as never, ignore, ignore).remove('lab', false, { auth: {} } as never)
  expect(removed).toMatchObject([{ tokenid: 'board' }, { tokenid: 'restore-tests' }, { tokenid: 'ups' }])
})
