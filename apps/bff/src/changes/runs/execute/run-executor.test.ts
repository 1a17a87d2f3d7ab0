import { expect, test } from 'vitest'
import { systemClock } from '../../../runtime/clock.ts'
import { createRunExecutor } from './run-executor.ts'

test('the executor keeps the shutdown of a run that no poll has seen', async () => {
  const executor = createRunExecutor({
    clock: systemClock,
    findCluster: () => null,
    roots: { drop() {} },
    releaseSignIn: async () => {},
    log: { error() {} },
  } as never)
  const act = { kind: 'pve', node: 'cedar', path: '/nodes/cedar/status', parameters: { command: 'shutdown' } }
  const steps = [{ state: 'done', intent: { act, at: 50 } }]
  const run = { id: 7, cluster: 'home', parent: null, user: 'root@pam', actor: { kind: 'user' }, steps }
  await new Promise((resolve) => {
    executor.onSettled(resolve)
    executor.go({ ...run, state: 'succeeded', endedAt: 55 } as never, {} as never)
  })
  expect(executor.stoppingNodes('home').shutdowns).toEqual([{ run: 7, node: 'cedar', user: 'root@pam', since: 50 }])
})
