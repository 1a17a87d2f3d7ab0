import { mkdtempSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, beforeAll, expect, test } from 'vitest'
import type { Simulator } from '@steward/testing/start-simulator'
import { openSimulator } from '../../../testing/simulator.ts'
import { simulatorEnvironment, startSteward, type TestSteward } from '../../../testing/steward.ts'

let simulator: Simulator
let steward: TestSteward
beforeAll(async () => {
  simulator = await openSimulator(['--scenario', 'healthy', '--speed', '50'])
  const tokenFile = join(mkdtempSync(join(tmpdir(), 'steward-token-')), 'token')
  writeFileSync(tokenFile, simulator.readingToken.replace(/=.*/, '=00000000-0000-0000-0000-000000000000'))
  steward = await startSteward(simulatorEnvironment(simulator, tokenFile))
})
afterAll(async () => {
  await steward.end()
  await simulator.stop()
})

test('while Steward’s own token is refused, a plan sees the nodes and the quorum with the ticket of its user', async () => {
  const root = steward.browser()
  await root.signIn('cluster')
  const body = { runbook: 'node-maintenance', input: { node: 'ash', on: true } }
  const { checks } = await root.call('planRun', { params: { cluster: 'cluster' }, body })
  expect(checks.map(({ level, says }) => [level, says.key])).toEqual(
    expect.arrayContaining([
      ['ok', 'node-power.online'],
      ['ok', 'check.quorum-ok'],
    ]),
  )
})
