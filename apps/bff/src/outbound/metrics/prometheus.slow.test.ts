import { execFileSync, spawn, type ChildProcess } from 'node:child_process'
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { findProgram } from '@steward/testing/find-program'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import { z } from 'zod'
import { cluster, openWorld, type RunWorld } from '../../changes/runs/testing/world.ts'
import { pollInRealTime } from '../../testing/steward.ts'

const prometheus = findProgram('prometheus')
if (prometheus === null && (process.env['STEWARD_REQUIRE'] ?? '').split(',').includes('prometheus'))
  throw new Error('there is no Prometheus, and STEWARD_REQUIRE wants one: node tools/find-prometheus.ts')

const rules = join(import.meta.dirname, '../../../../../docs/monitoring/steward.rules.yml')

describe.skipIf(prometheus === null)('with a real Prometheus', () => {
  let world: RunWorld
  let directory: string
  let server: ChildProcess
  let address: string
  beforeAll(async () => {
    world = await openWorld('home-lab')
    directory = mkdtempSync(join(tmpdir(), 'steward-prometheus-'))
    const target = new URL(await world.steward.app.listen({ host: '127.0.0.1', port: 0 })).host
    const settings = join(directory, 'prometheus.yml')
    // The same alerts without their waiting times.
    const atOnce = join(directory, 'rules.yml')
    writeFileSync(atOnce, readFileSync(rules, 'utf8').replaceAll(/for: \d+m/g, 'for: 0s'))
    // JSON is YAML too.
    writeFileSync(
      settings,
      JSON.stringify({
        global: { scrape_interval: '1s', evaluation_interval: '1s' },
        rule_files: [atOnce],
        scrape_configs: [
          {
            job_name: 'home',
            metrics_path: `/api/clusters/${cluster}/metrics`,
            authorization: { type: 'PVEAPIToken', credentials: world.simulator.readingToken.trim() },
            static_configs: [{ targets: [target] }],
          },
        ],
      }),
    )
    const args = [`--config.file=${settings}`, `--storage.tsdb.path=${directory}`, '--web.listen-address=127.0.0.1:0']
    server = spawn(prometheus ?? '', args, { stdio: ['ignore', 'ignore', 'pipe'] })
    address = await new Promise((done) => {
      server.stderr?.on('data', (chunk: Buffer) => {
        const found = /msg="?Listening on"? address=(127\.0\.0\.1:[1-9]\d*)/.exec(chunk.toString())?.[1]
        if (found) done(found)
      })
    })
  })
  afterAll(async () => {
    server.kill()
    await world.end()
    rmSync(directory, { recursive: true, force: true })
  })

  const Answer = z.object({ data: z.record(z.string(), z.unknown()) })
  const ask = async (path: string) => Answer.parse(await (await fetch(`http://${address}/api/v1/${path}`)).json())

  test('Prometheus can read the alerts', () => {
    const said = execFileSync('promtool', ['check', 'rules', rules], { encoding: 'utf8' })
    expect(said).toMatch(/SUCCESS: \d+ rules found/)
  })

  test('Prometheus scrapes with a PVE token, and the alerts evaluate the result', async () => {
    const found = await pollInRealTime(async () => {
      const { data } = await ask('query?query=pve_up{id="qemu/101"}')
      return Array.isArray(data['result']) && data['result'].length > 0 ? data : null
    }, 'the first samples')
    expect(found['result']).toMatchObject([{ metric: { job: 'home' }, value: [expect.any(Number), '1'] }])
    const { data } = await ask('rules')
    expect(data['groups']).toMatchObject([{ name: 'steward', rules: expect.any(Array) }])
    expect(JSON.stringify(data['groups'])).not.toContain('"health":"err"')
  })

  test('each alert fires after its time', async () => {
    const { nodes } = world.simulator
    const fires = (...names: string[]) =>
      pollInRealTime(async () => {
        world.steward.clock.jump(1)
        const said = JSON.stringify((await ask('alerts')).data)
        return names.every((name) => said.includes(`"alertname":"${name}"`))
      }, names.join())
    await world.simulator.event('storage-fill', { storage: 'nas', percent: 97 })
    await world.simulator.event('node-power-off', { node: nodes.at(-1)?.name })
    await world.simulator.advance(30)
    await fires('StorageAlmostFull', 'NodeOffline', 'StewardProblem')
    for (const { name } of nodes.slice(1, -1)) await world.simulator.event('node-power-off', { node: name })
    await world.simulator.advance(60)
    await fires('ClusterWithoutQuorum')
    await world.simulator.event('node-power-off', { node: nodes[0]?.name })
    await fires('ClusterUnreachable')
    // The token's permissions were read more than a minute ago, and PVE cannot be asked.
    world.steward.clock.jump(90)
    const scrapes = async () => JSON.stringify((await ask('targets')).data).match(/"lastScrape":"[^"]+"/)?.[0]
    for (let count = 0; count < 2; count += 1) {
      const last = await scrapes()
      await pollInRealTime(async () => (await scrapes()) !== last, 'the next scrape')
    }
    expect(JSON.stringify((await ask('targets')).data)).toContain('"health":"up"')
    await fires('ClusterUnreachable')
  })
})
