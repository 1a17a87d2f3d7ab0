import { expect, test } from 'vitest'
import { openSimulator } from '../../../testing/simulator.ts'
import { eventually, guestsOf, startSteward, type TestBrowser } from '../../../testing/steward.ts'
import { openWorld, params, pressKey } from '../testing/world.ts'

/** Guests of the scenario `hung-shutdown`. The QEMU of the first one is frozen, so stopping it takes some time. */
const guests = [103, 105, 106]
const stopAll = { runs: guests.map((vmid) => ({ runbook: 'guest-power', input: { vmid, action: 'stop' } })) }

async function startStopping(browser: TestBrowser, cluster: string) {
  const wanted = { runbook: 'many', input: stopAll }
  const { hash, confirm } = await browser.call('planRun', { params: { cluster }, body: wanted })
  const body = { ...wanted, hash, key: pressKey(), ...(confirm === null ? {} : { confirm }) }
  const { id } = await browser.call('startRun', { params: { cluster }, body })
  const read = () => browser.call('readRun', { params: { cluster, run: String(id) } })
  await eventually(async () => (await read()).runs.length === guests.length, 'all of them to be under way')
  return { id, read }
}

test('choosing another scenario ends a running change, because its lab is reset', async () => {
  const simulator = await openSimulator(['--scenario', 'hung-shutdown'])
  const steward = await startSteward({ STEWARD_DEMO_CONTROL_URL: simulator.control })
  const root = steward.browser()
  await root.signIn('hung-shutdown')
  await eventually(async () => (await guestsOf(root, 'hung-shutdown')).length > 0, 'the first reading')
  const { id, read } = await startStopping(root, 'hung-shutdown')
  expect((await read()).endedAt).toBeNull()

  await root.call('chooseScenario', { body: { scenario: 'healthy' } })
  await eventually(async () => (await guestsOf(root, 'healthy')).length > 0, 'the other world')
  expect(await root.call('listRuns', { params: { cluster: 'healthy' } })).toEqual([])

  await root.call('chooseScenario', { body: { scenario: 'hung-shutdown' } })
  expect(await root.call('listRuns', { params: { cluster: 'hung-shutdown' } })).toEqual([])
  const details = (await root.call('listAudit')).map(({ detail }) => detail)
  expect(details).toContainEqual(expect.stringMatching(new RegExp(`^R-${id} .*given-up$`)))
  await steward.end()
  await simulator.stop()
})

test('disconnecting a cluster during a change ends the change, and a later connection begins without it', async () => {
  const world = await openWorld('hung-shutdown', 1)
  const { id } = await startStopping(world.root, 'cluster')
  await world.root.call('removeConnection', { params, body: { removeReader: false } })
  expect((await world.root.call('readSession')).clusters).toEqual([])
  const { tasks } = await world.simulator.ask<{ tasks: { type: string }[] }>('/world')

  await world.restart()
  await world.root.signIn('cluster')
  await eventually(async () => (await guestsOf(world.root, 'cluster')).length > 0, 'the first reading')
  expect(await world.root.call('listRuns', { params })).toEqual([])
  const entries = (await world.root.call('listAudit')).filter(({ action }) => action.startsWith('run-'))
  expect(entries.map(({ detail }) => detail)).toContainEqual(expect.stringMatching(new RegExp(`^R-${id} .*given-up$`)))
  const now = await world.simulator.ask<{ tasks: { type: string }[] }>('/world')
  expect(now.tasks.filter(({ type }) => type.endsWith('stop'))).toHaveLength(
    tasks.filter(({ type }) => type.endsWith('stop')).length,
  )
  await world.end()
})
