import { mkdtempSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterEach, expect, test } from 'vitest'
import type { Simulator } from '@steward/testing/start-simulator'
import { openSimulator } from '../../testing/simulator.ts'
import {
  simulatorEnvironment,
  eventually,
  guestsOf,
  startSteward,
  type TestBrowser,
  type TestSteward,
} from '../../testing/steward.ts'

const cluster = 'cluster'
let simulator: Simulator
let steward: TestSteward
let root: TestBrowser

async function begin(scenario: string) {
  simulator = await openSimulator(['--speed', '50', '--scenario', scenario])
  const tokenFile = join(mkdtempSync(join(tmpdir(), 'steward-token-')), 'token')
  writeFileSync(tokenFile, simulator.readingToken)
  steward = await startSteward(simulatorEnvironment(simulator, tokenFile))
  root = steward.browser()
  await root.signIn(cluster)
  await eventually(async () => (await guestsOf(root, cluster)).length > 0, 'the first reading')
}
afterEach(async () => {
  await steward.end()
  await simulator.stop()
})

const ask = (browser: TestBrowser, vmid: string) => browser.call('readStuck', { params: { cluster, vmid } })

test('a shutdown that the guest ignores is named, with the task that blocks the guest, and no lock file is deleted', async () => {
  await begin('hung-shutdown')
  const deaf = await ask(root, '101')
  expect(deaf).toMatchObject({ verdict: 'guest-ignores-request', missing: [] })
  expect(deaf.params).toMatchObject({ user: 'lena@pve' })
  expect(deaf.stations.find(({ name }) => name === 'task')?.evidence).toMatch(/^UPID:attic:/)
  const obedient = await ask(root, '105')
  expect(obedient).toMatchObject({ verdict: 'not-stuck', fix: null })
})

test('a lock is called left over only if all tasks of the node are visible', async () => {
  await begin('stale-locks')
  expect(await ask(root, '101')).toMatchObject({ verdict: 'left-over-lock', fix: 'clear-left-over-lock' })
  expect(await ask(root, '102')).toMatchObject({ verdict: 'held-by-task' })
  expect(await ask(root, '106')).toMatchObject({ verdict: 'hibernated' })
})

test('a guest that does not exist or is not visible is not found', async () => {
  await begin('hung-shutdown')
  await expect(ask(root, '999')).rejects.toThrow('There is no guest 999 that you may see.')
})
