import { mkdtempSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, onTestFinished, test } from 'vitest'
import { openSimulator } from '../../testing/simulator.ts'
import { simulatorEnvironment, eventually, startSteward } from '../../testing/steward.ts'

const backup = (vmid: number, days: number, state: 'ok' | 'failed') => ({
  name: `backup/vm/${vmid}/2026-01-${10 + (days % 10)}T00:00:00Z`,
  content: 'backup',
  format: 'pbs-vm',
  size: 1e9,
  vmid,
  age: days * 86_400 + 3600,
  verification: { state, upid: 'UPID:pbs:00000001:00000001:00000001:00000001:verificationjob::root@pam:' },
})

test('a guest whose only recent backup is damaged has an old backup', async () => {
  const simulator = await openSimulator(['--scenario', 'small-firm'])
  const volumes = [backup(100, 1, 'ok'), backup(101, 1, 'failed'), backup(101, 427, 'ok')]
  await simulator.ask('/world', { storages: [{ id: 'pbs', type: 'pbs', content: 'backup', total: 1e12, volumes }] })
  const tokenFile = join(mkdtempSync(join(tmpdir(), 'steward-token-')), 'token')
  writeFileSync(tokenFile, simulator.readingToken)
  const steward = await startSteward(simulatorEnvironment(simulator, tokenFile))
  onTestFinished(async () => {
    await steward.end()
    await simulator.stop()
  })
  const root = steward.browser()
  await root.signIn('cluster')
  const found = await eventually(async () => {
    steward.clock.jump(1)
    const { rows } = await root.call('listFindings', { params: { cluster: 'cluster' } })
    const old = rows.filter(({ rule, params }) => rule === 'guest-backup-old' && 'days' in params)
    return old.length > 0 ? old : undefined
  }, 'the old backup')
  expect(found).toMatchObject([{ subject: { id: '101' }, params: { days: 427 } }])
})
