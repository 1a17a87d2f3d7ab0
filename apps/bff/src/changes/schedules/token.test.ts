import type { ScheduleAction } from '@steward/contracts'
import { expect, test } from 'vitest'
import { fakeActor } from '../runs/testing/fake-actor.ts'
import { planScheduleToken } from './token.ts'

test.each<[ScheduleAction, string[]]>([
  [{ kind: 'shutdown', guests: { vmids: [101] } }, []],
  [{ kind: 'node-updates', nodes: ['alder'], runningGuests: 'migrate' }, ['/', '/nodes/alder', '/vms/101']],
])('saving %j again keeps its working token, and repeats the grants on %j', async (action, paths) => {
  const actor = fakeActor({ permissions: { '/': { 'Permissions.Modify': 1, 'Sys.Modify': 1 } } })
  const plan = (replaces: object | null) =>
    planScheduleToken(actor, { action, key: 'k', replaces, confirmedGuests: [101] } as never, async () => ({ actor }))
  const { grants } = await plan(null)
  const again = await plan({ user: 'root@pam!kept', recurring: { owner: actor.user, grants } })
  expect(again.plan.token).toBe('root@pam!kept')
  expect(again.steps.flatMap(({ planned }) => planned.parameters['path'] ?? [])).toEqual(paths)
})
