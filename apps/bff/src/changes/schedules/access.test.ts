import { PveError } from '@steward/pve-client'
import { expect, test } from 'vitest'
import { fakeActor, type ActorSetUp } from '../runs/testing/fake-actor.ts'
import { createAccessCheck } from './access.ts'

const now = 1_800_000_000
const savedAt = now - 3600
const [owner, user] = ['lena@pve', 'steward@pve!job']

type Change = ActorSetUp & {
  action?: string
  guests?: object
  account?: object
  ownerLacks?: string
  cluster?: object
  auth?: null
}

async function reasonToPause({
  action = 'restore-test',
  guests = { vmids: [101] },
  account,
  ownerLacks,
  cluster,
  auth,
  ...setUp
}: Change) {
  const actor = fakeActor({ kind: 'token', user, ...setUp })
  const users = [{ userid: 'root@pam' }, { userid: owner, enable: 1, expire: 0, ...account }]
  async function call(name: string, { userid }: { userid?: string }) {
    const held = ['VM.Audit', 'VM.Backup'].filter((privilege) => userid !== owner || privilege !== ownerLacks)
    return { data: name === 'users' ? users : { '/vms': Object.fromEntries(held.map((privilege) => [privilege, 1])) } }
  }
  const check = createAccessCheck({
    clock: { now: () => now * 1000, monotonic: () => 0 },
    credentials: { authOf: () => (auth === null ? null : {}), actorOf: () => actor },
  } as never)
  const schedule = {
    user,
    status: { kind: 'waiting', reason: 'time' },
    confirmed: { record: { steps: [] } },
    recurring: { owner, savedAt, definition: { action: { kind: action, guests } } },
  }
  const result = await check(schedule as never, Object.assign(actor.cluster, { reader: () => ({ call }) }, cluster))
  return 'lost' in result ? result.lost.key : null
}

const failing = (kind: 'unauthorized' | 'timeout') => ({
  api: () => ({ call: () => Promise.reject(new PveError({ kind, reason: kind, call: '', path: '' })) }),
})
const guestSince = (since: number) => ({ identities: { originOf: () => ({ since }), isSuspect: () => false } })

test.each<[string, string | null, Change]>([
  ['its owner never expires', null, {}],
  ['its owner expires later', null, { account: { expire: now + 1 } }],
  ['its owner has expired', 'schedule.owner-gone', { account: { expire: now - 1 } }],
  ['its owner is disabled', 'schedule.owner-gone', { account: { enable: 0 } }],
  ['its owner is removed', 'schedule.owner-gone', { account: { userid: 'lena@pam' } }],
  ['its owner cannot be read', 'schedule.owner-gone', { cluster: { reader: () => null } }],
  ['its owner loses a permission that the token keeps', 'schedule.permission-lost', { ownerLacks: 'VM.Backup' }],
  ['its own token has the permissions', null, { action: 'shutdown' }],
  ['its own token loses one', 'schedule.permission-lost', { action: 'shutdown', lacks: 'VM.PowerMgmt' }],
  ['a permission went with a removed guest', null, { guests: { vmids: [102] }, ownerLacks: 'VM.Backup' }],
  ['a permission went with a replaced guest', null, { cluster: guestSince(savedAt + 1), ownerLacks: 'VM.Backup' }],
  [
    'a permission on the same guest is lost',
    'schedule.permission-lost',
    { cluster: guestSince(savedAt), ownerLacks: 'VM.Audit' },
  ],
  [
    'a permission for a tag’s guests is lost',
    'schedule.permission-lost',
    { guests: { tag: 'web' }, ownerLacks: 'VM.Backup' },
  ],
  ['its token is gone', 'schedule.token-refused', { auth: null }],
  ['PVE refuses its token', 'schedule.token-refused', { cluster: failing('unauthorized') }],
  ['there is no reading token', 'schedule.no-reading-token', { hasReadingToken: false }],
])('if %s, a schedule pauses with %s', async (_, key, change) => {
  expect(await reasonToPause(change)).toBe(key)
})

test('a schedule neither acts nor pauses while PVE does not answer', async () => {
  await expect(reasonToPause({ cluster: failing('timeout') })).rejects.toThrow('timeout')
})
