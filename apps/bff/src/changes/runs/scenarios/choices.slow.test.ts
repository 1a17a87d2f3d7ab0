import type { RunPlan } from '@steward/contracts'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { openWorld, type RunWorld } from '../testing/world.ts'

let world: RunWorld
beforeAll(async () => void (world = await openWorld('healthy')))
afterAll(() => world.end())

const targetsOf = ({ steps }: RunPlan) =>
  steps.flatMap(({ act }) => (act.kind === 'pve' && 'target' in act.parameters ? [act.parameters['target']] : []))

test('a plan keeps its chosen target nodes when it is confirmed, even if others have more room by then', async () => {
  const plan = await world.plan('node-empty', { node: 'beech' })
  const [shown] = targetsOf(plan)
  const other = shown === 'ash' ? 'chestnut' : 'ash'
  expect(plan.input).toMatchObject({ node: 'beech', targets: { 103: shown } })
  expect((await world.plan('node-empty', plan.input)).hash).toBe(plan.hash)
  // As if the other node had had the most room when the plan was shown.
  const turned = await world.plan('node-empty', { node: 'beech', targets: { 103: other } })
  expect(targetsOf(turned)).toContain(other)
  // A node that no longer exists cannot be chosen.
  const gone = await world.plan('node-empty', { node: 'beech', targets: { 103: 'walnut' } })
  expect(gone.hash).toBe(plan.hash)
})
