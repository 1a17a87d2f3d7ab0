import { PveError } from '@steward/pve-client'
import { expect, test, vi } from 'vitest'
import { createAccountMonitor } from './account-monitor.ts'

const now = 1_000_000
const failure = (kind: string) => Object.assign(Object.create(PveError.prototype), { kind })
const [refused, unreachable] = [failure('unauthorized'), failure('timeout')]
const root = { userid: 'root@pam' }
const ann = (settings = {}) => [root, { userid: 'ann@pve', enable: 1, expire: 0, ...settings }]
const newPassword = (user: string, time: number) => ({ uid: 'p', time, msg: `changed password for user '${user}'` })
const noise = Array.from({ length: 60 }, (_, uid) => ({ uid, time: now, msg: 'starting task' }))

/** Ann has a browser session with a console, and a scheduled change. */
function setUp(changes: object = {}) {
  const given = {
    users: ann() as unknown,
    log: [] as object[],
    accessPermissions: { '/vms/101': { 'VM.Console': 0 } },
    hasReader: true,
    readerSeesLog: true,
    hasTicket: true,
    ticketAgeSec: 0,
    clockOffset: 0,
    state: 'connected',
    ms: 0,
    ...changes,
  }
  const ended: string[] = []
  const auth = given.hasTicket ? { ticket: 't' } : null
  const signIn = { user: 'ann@pve', auth, ticketAtMs: (now - given.ticketAgeSec) * 1000, signedInAt: now - 100 }
  const all = [null, 7].map((run) => ({ run, holders: new Map([['lab', { ...signIn }]]) }))
  const apiOf = (caller: 'token' | 'user') => ({
    async call(name: string, { max }: { max: number }) {
      if (caller === 'user' && given.accessPermissions instanceof PveError) throw given.accessPermissions
      const log = caller === 'token' && !given.readerSeesLog ? [] : given.log
      const data = name === 'clusterLog' ? log.slice(0, max) : Reflect.get(given, name)
      if (data instanceof PveError) throw data
      return { data }
    },
  })
  const nodeTime = { read: new Map([['ash', { value: { time: given.clockOffset, askedAt: 0 } }]]) }
  const poller = { status: () => ({ connection: given }), gathered: () => ({ inputs: { nodeTime } }) }
  const cluster = {
    record: { id: 'lab' },
    userAccess: new Map([['ann@pve', { permissions: { '/': { 'Sys.Syslog': 1 } } }]]),
    api: () => apiOf('user'),
    reader: () => (given.hasReader ? apiOf('token') : null),
    anyPoller: () => poller,
    sharedPoller: () => (given.hasReader ? poller : null),
  }
  const subject = { kind: 'qemu', vmid: 101 }
  const cancel = vi.fn()
  const monitor = createAccountMonitor({
    clock: { now: () => now * 1000 + given.ms, monotonic: () => given.ms },
    log: { info() {} },
    signIn: { cancel },
    sessions: {
      all: () => all,
      ofUser: (_: string, user: string) => (user === 'ann@pve' ? all : []),
      ticketOf: () => auth,
      dropTicket() {},
    },
    consoles: { all: () => [{ cluster: 'lab', user: 'ann@pve', subject, end: () => ended.push('console') }] },
    revocation: { endAccess: (_: object, reason: string, only: object[]) => ended.push(`${reason} ${only.length}`) },
  } as never)
  async function checkAt(seconds: number) {
    given.ms = seconds * 1000
    await monitor.checkIfDue(cluster as never)
    return ended.splice(0)
  }
  return { given, checkAt, cancel }
}

test.each([
  ['nothing has changed', {}, []],
  ['she is disabled', { users: ann({ enable: 0 }) }, ['disabled 2']],
  ['she has expired', { users: ann({ expire: now - 1 }) }, ['expired 2']],
  ['it is her last second', { users: ann({ expire: now }) }, []],
  ['she has only expired by Steward’s clock', { users: ann({ expire: now - 1 }), clockOffset: -60 }, []],
  ['she is removed', { users: [root], accessPermissions: refused }, ['removed 2']],
  ['she is removed, and has no ticket', { users: [root], hasTicket: false }, ['removed 2', 'console']],
  ['the token may not see her', { users: [] }, []],
  ['it may not, and her ticket is refused', { users: [], accessPermissions: refused }, ['unverified 1']],
  ['it may not, and her ticket gets no answer', { users: [], accessPermissions: unreachable }, []],
  ['PVE does not answer', { users: unreachable, accessPermissions: unreachable }, []],
  ['the token and her ticket are refused', { users: refused, accessPermissions: refused }, ['unverified 1']],
  ['PVE is known to be unreachable', { state: 'away', hasTicket: false }, []],
  ['there is no token, and her ticket is refused', { hasReader: false, accessPermissions: refused }, ['unverified 1']],
  [
    'there is no token, and her ticket is too old',
    { hasReader: false, accessPermissions: refused, ticketAgeSec: 7200 },
    [],
  ],
  ['her password was set after her sign-in', { log: [newPassword('ann@pve', now - 99)] }, ['new-password 2']],
  ['it was set before', { log: [newPassword('ann@pve', now - 100)] }, []],
  ['it was another user’s', { log: [newPassword('bob@pve', now)] }, []],
  ['many entries have followed it', { log: [...noise, newPassword('ann@pve', now)] }, ['new-password 2']],
  ['only a user can read the log', { hasReader: false, log: [newPassword('ann@pve', now)] }, ['new-password 2']],
  ['the token sees an empty log', { readerSeesLog: false, log: [newPassword('ann@pve', now)] }, ['new-password 2']],
  ['she may only see the guest', { accessPermissions: { '/vms/101': { 'VM.Audit': 1 } } }, ['console']],
])('what ends if %s', async (_, changes, ended) => {
  expect(await setUp(changes).checkAt(0)).toEqual(ended)
})

test('accounts are checked again in less than a minute, and when one expires', async () => {
  const { given, checkAt } = setUp({ users: ann({ expire: now + 10 }) })
  expect([await checkAt(0), await checkAt(11)]).toEqual([[], ['expired 2']])
  given.users = ann({ enable: 0 })
  expect([await checkAt(40), await checkAt(60)]).toEqual([[], ['disabled 2']])
})

test.each([true, false])(
  'an entry from a node whose clock is ahead signs a user out only once (token reads it: %s)',
  async (readerSeesLog) => {
    const { checkAt } = setUp({ readerSeesLog, log: [newPassword('ann@pve', now + 3600)] })
    expect([await checkAt(0), await checkAt(60)]).toEqual([['new-password 2'], []])
  },
)

test('a new password also cancels the pending sign-ins of a user without a session', async () => {
  const { checkAt, cancel } = setUp({ log: [newPassword('bob@pve', now)] })
  await checkAt(0)
  expect(cancel).toHaveBeenCalledWith('lab', 'bob@pve', now)
})
