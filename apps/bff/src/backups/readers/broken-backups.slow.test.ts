import { mkdtempSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, onTestFinished, test } from 'vitest'
import { openSimulator } from '../../testing/simulator.ts'
import { simulatorEnvironment, eventually, startSteward, type TestBrowser } from '../../testing/steward.ts'

const cluster = 'cluster'
const rule = 'backup-verification-failed'

test('damaged backups are found once a user signs in who may see them', async () => {
  const simulator = await openSimulator(['--scenario', 'neglected'])
  const tokenFile = join(mkdtempSync(join(tmpdir(), 'steward-token-')), 'token')
  writeFileSync(tokenFile, simulator.readingToken)
  const steward = await startSteward(simulatorEnvironment(simulator, tokenFile))
  onTestFinished(async () => {
    await steward.end()
    await simulator.stop()
  })
  const found = async (browser: TestBrowser) =>
    (await browser.call('listFindings', { params: { cluster } })).rows.find((row) => row.rule === rule)

  const auditor = steward.browser()
  await auditor.signIn(cluster, 'auditor@pve')
  const judged = async () =>
    (await auditor.call('listRules', { params: { cluster } })).rules.find(({ id }) => id === rule)
  const waiting = { state: 'not-checked', why: { reason: 'not-read-yet' } }
  await eventually(async () => {
    // This reading comes last, and waits for room in the request budget.
    steward.clock.jump(1)
    return (await judged())?.why?.message.includes('signed in')
  }, 'why it is not checked')
  expect(await judged()).toMatchObject(waiting)

  const root = steward.browser()
  await root.signIn(cluster)
  const finding = await eventually(() => {
    // Without an open page, readings made due by a sign-in are only noticed every ten seconds.
    steward.clock.jump(1)
    return found(root)
  }, 'the damaged backups')
  expect(finding).toMatchObject({ severity: 'warning', params: { storage: 'attic-pbs', count: 2 } })
  expect(await found(auditor)).toBeDefined()
})
