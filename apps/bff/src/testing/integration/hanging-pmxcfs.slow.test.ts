import { mkdtempSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import type { Simulator } from '@steward/testing/start-simulator'
import { openSimulator } from '../simulator.ts'
import {
  simulatorEnvironment,
  eventually,
  clusterStatusOf,
  guestsOf,
  waitUntilIdle,
  startSteward,
  type TestBrowser,
  type TestSteward,
} from '../steward.ts'
import { advanceOneTick } from '../time.ts'

type World = {
  simulator: Simulator
  steward: TestSteward
  cluster: string
  node: string
  browsers: readonly TestBrowser[]
}

const blockedOn = async ({ simulator }: World): Promise<Record<string, number>> => {
  const { nodes } = await simulator.ask<{ nodes: { name: string; blockedWorkers: number }[] }>('/world')
  return Object.fromEntries(nodes.map(({ name, blockedWorkers }) => [name, blockedWorkers]))
}

/** Users use the node's pages for two minutes. Returns the highest number of blocked workers on each node. */
async function browsePages(world: World, vmid: number) {
  const { steward, cluster, node, browsers } = world
  const paths = ['status', 'services', 'storage/local/content', `qemu/${vmid}/config`, 'storage']
  const peaks: Record<string, number> = {}
  for (let second = 0; second < 120; second += 5) {
    // Requests of a page that was left are cancelled.
    for (const browser of browsers)
      for (const path of paths) void browser.get(`/api/clusters/${cluster}/pve/nodes/${node}/${path}`)
    for (let steps = 0; steps < 10; steps += 1) await advanceOneTick()
    steward.clock.jump(4.5)
    for (const [name, count] of Object.entries(await blockedOn(world))) peaks[name] = Math.max(peaks[name] ?? 0, count)
  }
  return peaks
}

/** `everywhere`: each node has a known address; otherwise the first one forwards requests to the others. */
test.each([
  { name: 'that is asked first', at: 0, everywhere: true },
  { name: 'with its own address', at: 1, everywhere: true },
  { name: 'that is reached only through another', at: 1, everywhere: false },
])(
  'pmxcfs hangs on a node $name: Steward blocks one of its workers, and all the others answer',
  async ({ at, everywhere }) => {
    const simulator = await openSimulator(['--scenario', 'healthy', '--speed', '10'])
    const tokenFile = join(mkdtempSync(join(tmpdir(), 'steward-token-')), 'token')
    writeFileSync(tokenFile, simulator.readingToken)
    const steward = await startSteward(
      everywhere ? { STEWARD_DEMO_CONTROL_URL: simulator.control } : simulatorEnvironment(simulator, tokenFile),
    )
    const cluster = everywhere ? 'healthy' : 'cluster'
    const [root, auditor] = [steward.browser(), steward.browser()]
    await root.signIn(cluster)
    await auditor.signIn(cluster, 'auditor@pve')
    const node = simulator.nodes[at]?.name ?? ''
    const world: World = { simulator, steward, cluster, node, browsers: [root, auditor] }
    const guest = await eventually(
      async () => (await guestsOf(root, cluster)).find((row) => row.node === node && row.state === 'running'),
      'a guest of the node',
    )
    const vmid = guest.vmid
    // The initial scan also makes slow calls, which may run beside a quick one.
    await eventually(async () => (await clusterStatusOf(root, cluster)).judgement.complete, 'the first look')
    const params = { cluster }
    const input = { vmid, action: 'stop' }
    const { hash } = await root.call('planRun', { params, body: { runbook: 'guest-power', input } })

    // Cluster-wide readings are sent together, a moment after one of them was answered.
    await waitUntilIdle()
    // Users are using their pages.
    for (const browser of [root, auditor])
      for (const path of ['status', 'services', 'storage'])
        void browser.get(`/api/clusters/${cluster}/pve/nodes/${node}/${path}`)
    await simulator.event('pmxcfs-freeze', { node })
    const start = { runbook: 'guest-power', input, hash, key: 'stop-while-it-hangs' }
    void root.call('startRun', { params, body: start }).catch(() => null)
    const peaks = await browsePages(world, vmid)
    expect(peaks).toEqual(Object.fromEntries(simulator.nodes.map(({ name }) => [name, name === node ? 1 : 0])))
    for (const { name } of simulator.nodes.filter((candidate) => candidate.name !== node))
      expect((await root.get(`/api/clusters/${cluster}/pve/nodes/${name}/status`)).status, name).toBe(200)

    await simulator.event('pmxcfs-thaw', { node })
    await eventually(async () => {
      steward.clock.jump(0.5)
      return (await root.get(`/api/clusters/${cluster}/pve/nodes/${node}/status`)).status === 200
    }, 'the node to be asked again')
    await steward.end()
    await simulator.stop()
  },
)
