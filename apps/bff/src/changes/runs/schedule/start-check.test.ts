import { expect, test } from 'vitest'
import { createStartCheck } from './start-check.ts'

test.each<[{ now?: number; signIn?: string; kind?: string }, object]>([
  [{ now: 99 }, { kind: 'wait', reason: 'time' }],
  [{ now: 100 }, { kind: 'wait', reason: 'freeze' }],
  [{ now: 201 }, { kind: 'stop', problem: { key: expect.stringContaining('missed') } }],
  [{ signIn: 'ended' }, { kind: 'stop', problem: { key: expect.stringContaining('signed-out') } }],
  [{ signIn: 'signed-out' }, { kind: 'wait', reason: 'sign-in' }],
  [{ kind: 'token' }, { kind: 'stop', problem: { key: expect.stringContaining('token-refused') } }],
])(
  'a scheduled change needs its window, its credentials and no freeze: %j',
  async ({ now = 150, signIn = 'signed-in', kind = 'user' }, expected) => {
    const check = createStartCheck({
      clock: { now: () => now * 1000 },
      sessions: { kept: () => signIn },
      credentials: { authOf: () => null },
      findCluster: () => ({ freeze: {} }),
    } as never)
    expect(await check({ user: 'ann', actor: { kind }, window: { from: 100, until: 200 } } as never)).toMatchObject(
      expected,
    )
  },
)
