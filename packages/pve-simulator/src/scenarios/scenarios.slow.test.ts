import { describe, expect, it } from 'vitest'
import { nodeMetricsOf } from '../stats/publish.ts'
import { testBench } from '../testing/bench.ts'
import { scenarioPveVersions, scenarios } from './index.ts'

describe('every scenario', () => {
  it.each(Object.keys(scenarios).flatMap((name) => [[name, '9.3'] as const, [name, '8.4'] as const]))(
    '%s begins on %s',
    async (scenario, pve) => {
      const bench = await testBench({ scenario, pve, speed: 1 })
      const open = [...bench.world.nodes.values()].find((node) => node.apiOpen)
      const reply = await bench.ask('GET', '/cluster/resources', { node: open?.name ?? '' })
      expect(reply.status).toBe(200)
      expect((reply.data as unknown[]).length).toBeGreaterThan(0)
      const version = (await bench.ask('GET', '/version', { node: open?.name ?? '' })).data
      expect(version).toMatchObject({ release: scenarioPveVersions.get(scenario) ?? pve })
      await bench.advance(scenario === 'large' ? 20 : 400)
      bench.simulator.stop()
    },
  )

  it.each(['healthy', 'home-lab', 'single-node', 'large'])(
    '%s has processors to spare at any time of day',
    async (scenario) => {
      const { simulator, world } = await testBench({ scenario, speed: 1 })
      const evening = Date.UTC(2026, 11, 24, 16)
      const minutes = Array.from({ length: 30 * 24 * 6 }, (_, index) => evening + index * 600_000)
      for (const node of world.nodes.values()) {
        const moments = scenario === 'large' ? minutes.slice(0, 40) : minutes
        expect(Math.max(...moments.map((now) => nodeMetricsOf(world, node, now).cpu)), node.name).toBeLessThan(0.85)
      }
      simulator.stop()
    },
  )

  it('has neither repeated failures nor locks if it is healthy', async () => {
    const bench = await testBench({ scenario: 'healthy', speed: 1 })
    await bench.advance(3600)
    expect([...bench.world.guests.values()].filter((guest) => guest.config.lock !== undefined)).toEqual([])
    expect([...bench.world.tasks.byUpid.values()].filter((task) => task.status !== 'OK')).toEqual([])
    bench.simulator.stop()
  })
})
