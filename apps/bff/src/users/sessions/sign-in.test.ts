import { expect, test } from 'vitest'
import { PveError } from '@steward/pve-client'
import { createSignInService } from './sign-in.ts'

const challenge = `PVE:!tfa!${encodeURIComponent('{"totp":true}')}:00000010::x`

function setUp() {
  const state = { ms: 0, ticket: null as string | null }
  async function send() {
    const { ticket } = state
    if (ticket === null) throw new PveError({ kind: 'unauthorized', reason: '', call: 'raw', path: '' })
    const data = { username: 'ann@pve', ticket, CSRFPreventionToken: 'y', ...(ticket === challenge && { NeedTFA: 1 }) }
    return { status: 200, contentType: 'application/json', body: JSON.stringify({ data }) }
  }
  const cluster = { record: { id: 'lab' }, transport: { send, now: () => 0 } }
  const holder = { user: 'ann@pve', auth: { ticket: 'old' }, ticketAtMs: 0 }
  const service = createSignInService({
    clock: { now: () => state.ms, monotonic: () => state.ms },
    registry: { get: () => cluster, find: () => cluster, all: () => [] },
    sessions: { expire() {}, saveSeen() {}, all: () => [{ run: null, holders: new Map([['lab', holder]]) }] },
    log: { info() {} },
  } as never)
  /** Returns a function that sends the second factor. */
  async function enterPassword() {
    state.ticket = challenge
    const outcome = await service.start(cluster as never, { username: 'ann', realm: 'pve', password: 'right' }, '')
    return (isRight: boolean) => {
      state.ticket = isRight ? 'PVE:ann@pve:1::x' : null
      return service.answer('challenge' in outcome ? outcome.challenge : '', 'totp', '123456', '')
    }
  }
  return { state, service, holder, enterPassword }
}

test('a challenge works once, and for five minutes', async () => {
  const { state, enterPassword } = setUp()
  const [first, second] = [await enterPassword(), await enterPassword()]
  expect(await first(true)).toMatchObject({ kind: 'ticket' })
  await expect(first(true)).rejects.toMatchObject({ code: 'second-factor-expired' })
  state.ms = 300_001
  await expect(second(true)).rejects.toMatchObject({ code: 'second-factor-expired' })
})

test('wrong second factors lock the account, although the password is right each time', async () => {
  const { enterPassword } = setUp()
  for (let count = 0; count < 20; count += 1)
    await expect((await enterPassword())(false)).rejects.toMatchObject({ code: 'second-factor-refused' })
  await expect(enterPassword()).rejects.toMatchObject({ code: 'too-many-requests' })
})

test('a ticket that PVE refuses to renew is dropped before it expires', async () => {
  const { state, service, holder } = setUp()
  state.ms = 3_600_000
  await service.keepAlive()
  expect(holder.auth).toBeNull()
})

test('a challenge ends with its own account’s access', async () => {
  const { service, enterPassword } = setUp()
  const [first, second] = [await enterPassword(), await enterPassword()]
  service.cancel('lab', 'bob@pve')
  service.cancel('other', 'ann@pve')
  expect(await first(true)).toMatchObject({ kind: 'ticket' })
  service.cancel('lab', 'ann@pve')
  await expect(second(true)).rejects.toMatchObject({ code: 'second-factor-expired' })
})

test('a sign-in with a second factor dates from its password', async () => {
  const { service, enterPassword } = setUp()
  const [first, second] = [await enterPassword(), await enterPassword()]
  service.cancel('lab', 'ann@pve', 16)
  expect(await first(true)).toMatchObject({ holder: { signedInAt: 16 } })
  service.cancel('lab', 'ann@pve', 17)
  await expect(second(true)).rejects.toMatchObject({ code: 'second-factor-expired' })
})
