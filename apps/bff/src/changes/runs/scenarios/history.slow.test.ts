import { findRunbook } from '@steward/runbooks'
import { afterAll, beforeAll, expect, test, vi } from 'vitest'
import { passTime } from '../../../testing/steward.ts'
import { cluster, openWorld, params, type RunWorld } from '../testing/world.ts'

let world: RunWorld
beforeAll(async () => {
  world = await openWorld('home-lab')
})
afterAll(() => world.end())

const tag = (vmid: number, name: string) => ({ runbook: 'guest-config', input: { vmid, tags: [name] } })
const list = () => world.root.call('listRuns', { params })

test('a finished run is shown without its runbook, and can still be undone', async () => {
  const batch = await world.run('many', { runs: [tag(101, 'one'), tag(102, 'one')] })
  const { id } = await world.run('guest-config', tag(103, 'two').input)
  const shown = () => Promise.all([world.read(batch.id), world.read(id), list()])
  const before = await shown()
  await passTime(world, 10)

  const book = findRunbook('guest-config') ?? expect.fail('no runbook')
  const steps = vi.spyOn(book, 'steps').mockReturnValue([])
  expect(await shown()).toEqual(before)
  expect(steps).not.toHaveBeenCalled()
  steps.mockRestore()

  await world.root.call('decideRun', { params: { cluster, run: String(id) }, body: { what: 'undo' } })
  expect((await world.settled(id)).state).toBe('undone')
  await passTime(world, 10)
  expect(await list()).toMatchObject([{ id, state: 'undone' }, { children: { total: 2, ended: 2, failed: 0 } }])
})

test('runs are only removed once the user has set a limit, and the audit log keeps them', async () => {
  const { id } = await world.run('guest-config', tag(103, 'three').input)
  const skipDays = async (days: number) => {
    await world.simulator.advance(days * 86_400)
    world.steward.clock.jump(days * 86_400)
    await passTime(world, 10)
    await world.root.signIn(cluster)
  }
  await skipDays(91)
  expect((await list()).map((run) => run.id)).toContain(id)
  await world.root.call('saveHistoryLimit', { body: { days: 90 } })
  await skipDays(1)
  expect(await list()).toEqual([])
  expect(await world.root.call('listAudit', { query: { text: `R-${id} ` } })).toHaveLength(1)
  expect(await world.root.call('checkAudit')).toMatchObject({ firstBroken: null })
})
