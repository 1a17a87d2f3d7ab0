import { PassThrough } from 'node:stream'
import { expect, test, vi } from 'vitest'
import { createAccessChanges } from './access-changes.ts'
import { createRevocation } from './revocation.ts'

test('ending access stops the account’s transfers and pending sign-ins, and is recorded', async () => {
  const [auditSettings, cancel, end, onEnded] = [vi.fn(async () => {}), vi.fn(), vi.fn(), vi.fn()]
  const sessions = { ofUser: () => ['first', 'second'], end }
  const revocation = createRevocation({ auditSettings, sessions, signIn: { cancel }, onEnded } as never)
  const transfers = ['lab ann@pve', 'lab ann@pve!ci', 'lab bob@pve', 'other ann@pve'].map((name) => {
    const [cluster = '', user = ''] = name.split(' ')
    const response = new PassThrough()
    revocation.trackTransfer({ cluster, user }, response as never)
    return response
  })
  const account = { cluster: 'lab', user: 'ann@pve' }
  await revocation.endAccess(account, 'disabled', ['second'] as never)
  expect(transfers.map(({ destroyed }) => destroyed)).toEqual([true, true, false, false])
  expect(end.mock.calls).toEqual([['second']])
  expect(cancel).toHaveBeenCalledWith('lab', 'ann@pve')
  expect(onEnded).toHaveBeenCalledWith(account, 'disabled')
  expect(auditSettings).toHaveBeenCalledWith('sessions-ended', expect.anything(), 'ann@pve disabled', {
    cluster: 'lab',
  })
})

const caches = ['permissions', 'tokens']
test.each([
  ['PUT /access/users/ann%40pve', { enable: '0' }, [...caches, 'ann@pve disabled']],
  ['PUT /access/users/ann%40pve', { enable: '1' }, [...caches, 'check']],
  ['DELETE /access/users/ann%40pve', {}, [...caches, 'ann@pve removed']],
  ['DELETE /access/users/ann%40pve/token/ci', {}, [...caches, 'check']],
  ['PUT /access/password', { userid: 'ann@pve' }, ['ann@pve new-password']],
  ['PUT /access/password', { userid: 'root@pam' }, []],
  ['PUT /pools', {}, [...caches, 'check']],
  ['PUT /storage/local', { enable: '0' }, []],
])('%s with %j is followed by %j', async (call, parameters, expected) => {
  const done: string[] = []
  const [method = '', path = ''] = call.split(' ')
  await createAccessChanges({
    sessions: { ofUser: () => [] },
    revocation: { endAccess: ({ user }: { user: string }, reason: string) => done.push(`${user} ${reason}`) },
    accounts: { checkNow: () => done.push('check') },
    access: { invalidate: () => done.push('permissions') },
    scripts: { invalidate: () => done.push('tokens') },
  } as never).afterWrite({ record: { id: 'lab' } } as never, { by: 'root@pam', method, path, parameters })
  expect(done).toEqual(expected)
})
