import type { ChildProcess } from 'node:child_process'
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import type { GuestRow } from '@steward/contracts'
import { findProgram } from '@steward/testing/find-program'
import { connectAsync, type MqttClient } from 'mqtt'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import { cluster, openWorld, type RunWorld } from '../../changes/runs/testing/world.ts'
import { callAsRoot, eventually } from '../../testing/steward.ts'
import { homeAssistantMessagesOf } from './sensors.ts'
import { saveTarget, startMosquitto } from './testing/helpers.ts'

const mosquitto = findProgram('mosquitto')
if (mosquitto === null && (process.env['STEWARD_REQUIRE'] ?? '').split(',').includes('mosquitto'))
  throw new Error('there is no mosquitto, and STEWARD_REQUIRE wants one: node tools/find-mosquitto.ts')

test('sends empty settings for sensors that Home Assistant must remove: removed nodes and storages, and guests without the tag', () => {
  // oxlint-disable-next-line typescript/no-unsafe-type-assertion -- only the values that a sensor needs
  const guest = (id: string, tags: string[]) =>
    ({ id, name: id, tags, template: false, state: 'running', unknown: null }) as GuestRow
  const [config] = homeAssistantMessagesOf(
    {
      id: 'home',
      name: 'Home',
      quorum: 'quorate',
      guests: [guest('101', ['media']), guest('102', [])],
      gone: [
        { kind: 'node', id: 'old' },
        { kind: 'storage', id: 'nas' },
      ],
      nodes: [],
      storages: [],
      findings: [],
    },
    { route: { clusters: [], areas: [], tags: ['media'] }, locale: 'en' },
  )
  const { components } = JSON.parse(config?.payload ?? '')
  expect(components).toMatchObject({
    node_old: { platform: 'binary_sensor' },
    node_old_cpu: { platform: 'sensor' },
    node_old_memory: { platform: 'sensor' },
    storage_nas: { platform: 'sensor' },
    guest_102: { platform: 'binary_sensor' },
  })
  expect(components.guest_102).not.toHaveProperty('state_topic')
  expect(components.guest_101).toHaveProperty('state_topic')
})

describe.skipIf(mosquitto === null)('with a real broker', () => {
  let directory: string
  let broker: ChildProcess
  let port: number
  let listener: MqttClient
  let world: RunWorld
  const kept = new Map<string, string>()

  beforeAll(async () => {
    directory = mkdtempSync(join(tmpdir(), 'steward-mqtt-'))
    const started = await startMosquitto(mosquitto, directory)
    broker = started.broker
    port = started.port
    world = await openWorld('home-lab')
    listener = await connectAsync(`mqtt://127.0.0.1:${port}`)
    listener.on('message', (topic, payload) => kept.set(topic, payload.toString()))
    await listener.subscribeAsync('#')
  })
  afterAll(async () => {
    await listener.endAsync()
    await world.end()
    broker.kill()
    rmSync(directory, { recursive: true, force: true })
  })

  const target = 'homeassistant000'
  const save = (host = '127.0.0.1') =>
    saveTarget(world, target, {
      name: 'Home Assistant',
      kind: 'homeassistant',
      settings: { host, port: String(port), security: 'none' },
    })
  const read = (topic: string) => JSON.parse(kept.get(topic) ?? 'null')
  const state = () => read(`steward/${cluster}/state`)

  test('a cluster is one device with a sensor for each guest, and all are removed with the target', async () => {
    await save()
    const config = `homeassistant/device/steward_${cluster}/config`
    await eventually(() => kept.has(config) && state(), 'the first sensors')
    expect(read(config)).toMatchObject({
      device: { identifiers: [`steward_${cluster}`] },
      components: {
        guest_110: { platform: 'binary_sensor', name: 'minecraft', device_class: 'running', expire_after: 120 },
        node_alder_memory: { platform: 'sensor', unit_of_measurement: '%' },
      },
    })
    expect(state()).toMatchObject({ 'guest/110': 'ON', 'node/alder': 'ON', quorate: 'ON' })

    await callAsRoot(world.simulator, { method: 'POST', path: '/nodes/birch/qemu/110/status/stop' })
    await eventually(() => {
      world.steward.clock.jump(2)
      return state()['guest/110'] === 'OFF'
    }, 'the sensor to follow')

    // A node that is off keeps its guests; a removed node's sensor is removed, whichever target announced it.
    await world.simulator.event('node-power-off', { node: 'cedar' })
    await callAsRoot(world.simulator, { method: 'DELETE', path: '/nodes/birch/qemu/110' })
    await eventually(() => {
      world.steward.clock.jump(4)
      return Object.keys(read(config).components.guest_110 ?? {}).length === 1
    }, 'the sensor to go')
    expect(read(config).components.guest_110).toEqual({ platform: 'binary_sensor' })
    expect(read(config).components.guest_106).toHaveProperty('state_topic')

    await world.root.call('removeTarget', { params: { target } })
    await eventually(() => kept.get(config) === '', 'the device to be taken back')
  })

  test('a broker that does not respond is reported as such', async () => {
    broker.kill()
    await new Promise((done) => broker.once('exit', done))
    await save()
    const failed = await eventually(async () => {
      const [other] = await world.root.call('listTargets')
      return other?.last?.state === 'failed' ? other.last : null
    }, 'the failure')
    expect(failed.answer).toContain('ECONNREFUSED')
  })
})
