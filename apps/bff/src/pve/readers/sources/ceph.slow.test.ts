import { expect, onTestFinished, test } from 'vitest'
import { watchScenario } from '../../../testing/watcher.ts'

test('trouble of Ceph is found although the node that answers has no Ceph, without its muted checks', async () => {
  const watcher = await watchScenario({ scenario: 'small-firm' })
  onTestFinished(() => watcher.end())
  await watcher.simulator.event('node-power-off', { node: 'node4' })
  await watcher.wait(20)
  const { outcomes } = (await watcher.read())('home')
  const found = outcomes.flatMap((outcome) => (outcome.state === 'found' ? outcome.findings : []))
  const ceph = found.find(({ rule }) => rule === 'ceph-unhealthy')
  expect(ceph?.params).toMatchObject({ up: 6, osds: 9 })
  expect(ceph?.params['checks']).not.toContain('BLUESTORE')
})

test('a Ceph that has lost most of its monitors is critical', async () => {
  const watcher = await watchScenario({ scenario: 'small-firm' })
  onTestFinished(() => watcher.end())
  for (const daemon of ['mon.node2', 'mon.node3']) await watcher.simulator.event('ceph-daemon-stop', { daemon })
  const { outcomes } = (await watcher.read())('home')
  expect(outcomes.flatMap((outcome) => (outcome.state === 'found' ? outcome.findings : []))).toContainEqual(
    expect.objectContaining({ rule: 'ceph-not-responding', severity: 'critical', params: { error: 'got timeout' } }),
  )
})
