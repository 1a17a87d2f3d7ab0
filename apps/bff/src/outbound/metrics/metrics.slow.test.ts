import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import type { GuestRow } from '@steward/contracts'
import { createApi, createTransport } from '@steward/pve-client'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { parse } from 'yaml'
import { openWorld, type RunWorld } from '../../changes/runs/testing/world.ts'
import { systemClock } from '../../runtime/clock.ts'
import { eventually } from '../../testing/steward.ts'
import { createMonotonicCounters } from './monotonic-counters.ts'

let world: RunWorld
beforeAll(async () => {
  world = await openWorld('home-lab')
})
afterAll(() => world.end())

const url = '/api/clusters/cluster/metrics'
const read = async (authorization?: string) => {
  const { statusCode, body } = await world.steward.app.inject({
    url,
    headers: authorization === undefined ? { cookie: world.root.cookie() } : { authorization },
  })
  return { statusCode, body }
}

test('exports each guest, node and storage, without samples for unknown values', async () => {
  const { rows } = await world.root.call('listGuests', { params: { cluster: 'cluster' } })
  const { body } = await read()
  for (const row of rows as GuestRow[]) {
    const up = row.unknown === null && row.state !== 'unknown' ? (row.state === 'running' ? 1 : 0) : null
    if (up === null) expect(body).not.toContain(`pve_up{id="${row.kind}/${row.id}"}`)
    else expect(body).toContain(`pve_up{id="${row.kind}/${row.id}"} ${up}\n`)
  }
  expect(body).toContain('steward_guest_last_good_restore_test_timestamp_seconds{id="qemu/101"} 0\n')
  expect(body).toMatch(/^steward_quorate 1$/m)
  expect(body).toMatch(/^steward_problems\{severity="critical"\} \d+$/m)
})

test('Prometheus signs in with a PVE token and sees what that token may see', async () => {
  const token = world.simulator.readingToken.trim()
  expect(await read(`PVEAPIToken ${token}`)).toMatchObject({
    statusCode: 200,
    body: expect.stringContaining('pve_up{'),
  })
  expect((await read(`PVEAPIToken ${token.slice(0, -1)}x`)).statusCode).toBe(401)
  expect((await world.steward.app.inject({ url })).statusCode).toBe(401)
})

const valueOf = (body: string, sample: string) => {
  const line = body.split('\n').find((other) => other.startsWith(`${sample} `))
  return line === undefined ? null : Number(line.slice(sample.length + 1))
}

test('bytes are counted from the start of a guest, as in PVE', async () => {
  const transport = createTransport({ endpoints: world.simulator.nodes, now: () => systemClock.now() })
  const api = createApi(transport, { kind: 'token', token: world.simulator.readingToken.trim() })
  await world.simulator.advance(3600)
  await eventually(async () => {
    world.steward.clock.jump(1)
    const { data } = await api.call('clusterResources', {})
    const { netin, diskwrite, mem } = data.find(({ id }) => id === 'qemu/101') ?? {}
    const { body } = await read()
    const id = '{id="qemu/101"}'
    return (
      netin !== undefined &&
      netin > 0 &&
      valueOf(body, `pve_network_receive_bytes_total${id}`) === netin &&
      valueOf(body, `pve_network_receive_bytes${id}`) === netin &&
      valueOf(body, `pve_disk_written_bytes_total${id}`) === diskwrite &&
      // Metrics have the exact value, not the rounded one shown on pages.
      valueOf(body, `pve_memory_usage_bytes${id}`) === mem
    )
  }, 'the count of PVE')
  await transport.close()
})

test('a counter resets when the guest restarts, not when another node reports an older value', () => {
  const totals = createMonotonicCounters()
  const motion = (startedAt: number, bytes: number) => {
    const counters = { netIn: bytes, netOut: bytes, diskRead: bytes, diskWrite: bytes }
    const rates = { netIn: null, netOut: null, diskRead: null, diskWrite: null }
    return new Map([['101', { uptime: 100, movedAt: 0, startedAt, counters, rates }]])
  }
  const count = (startedAt: number, bytes: number) => totals(motion(startedAt, bytes)).get('101')?.counters.netIn
  expect([count(1000, 500), count(1010, 480), count(1000, 510), count(2000, 3)]).toEqual([500, 500, 510, 3])
})

/** The metric names in collector/cluster.py and collector/node.py of prometheus-pve-exporter 3.10. */
const ofTheExporter =
  'up cluster_info qdevice_up qdevice_info ha_state lock_state disk_size_bytes disk_usage_bytes memory_size_bytes ' +
  'memory_usage_bytes network_transmit_bytes network_receive_bytes disk_write_bytes disk_read_bytes cpu_usage_ratio ' +
  'cpu_usage_limit uptime_seconds storage_shared network_transmit_bytes_total network_receive_bytes_total ' +
  'disk_written_bytes_total disk_read_bytes_total guest_info storage_info node_info version_info not_backed_up_total ' +
  'not_backed_up_info onboot_status replication_duration_seconds replication_last_sync_timestamp_seconds ' +
  'replication_last_try_timestamp_seconds replication_next_sync_timestamp_seconds replication_failed_syncs ' +
  'replication_info subscription_info subscription_status subscription_next_due_timestamp_seconds'

test('the metrics of prometheus-pve-exporter exist under the same names', async () => {
  const { body } = await read()
  const known = [...body.matchAll(/^# TYPE pve_(\S+)/gm)].map(([, name = '']) => name)
  expect(known.toSorted()).toEqual(ofTheExporter.split(' ').toSorted())
})

const docs = join(import.meta.dirname, '../../../../../docs/monitoring')

test('the alerts, the dashboard and their page use only existing metrics', async () => {
  const { body } = await read()
  const known = new Set([...body.matchAll(/^# TYPE (\S+)/gm)].map(([, name]) => name))
  const rules = readFileSync(join(docs, 'steward.rules.yml'), 'utf8')
  expect(parse(rules)).toMatchObject({ groups: [{ rules: expect.any(Array) }] })
  const texts = [
    rules,
    ...['grafana-dashboard.json', 'README.md'].map((file) => readFileSync(join(docs, file), 'utf8')),
  ]
  for (const name of texts.join('\n').match(/\b(?:pve|steward)_[a-z_]+\b/g) ?? []) expect(known).toContain(name)
})
