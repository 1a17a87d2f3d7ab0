import { spawn } from 'node:child_process'
import { writeFileSync } from 'node:fs'
import { connect } from 'node:net'
import { join } from 'node:path'
import type { NotificationTarget, TargetSettings } from '@steward/contracts'
import { cluster, type RunWorld } from '../../../changes/runs/testing/world.ts'
import { freePort } from '../../../testing/listen.ts'
import { eventually, clusterStatusOf, pollInRealTime, waitUntilIdle } from '../../../testing/steward.ts'
import type { TargetInput } from '../targets.ts'

/** Starts an MQTT broker on this machine, and waits until it accepts connections. */
export async function startMosquitto(program: string | null, directory: string) {
  const port = await freePort()
  const settings = join(directory, 'mosquitto.conf')
  writeFileSync(settings, `listener ${port} 127.0.0.1\nallow_anonymous true\nuser root\n`)
  const broker = spawn(program ?? '', ['-c', settings], { stdio: 'ignore' })
  const accepts = () =>
    new Promise<boolean>((done) => {
      const socket = connect(port, '127.0.0.1', () => done(true)).on('error', () => done(false))
      socket.once('connect', () => socket.destroy())
    })
  await pollInRealTime(accepts, 'the broker')
  return { broker, port }
}

export async function advanceClocks({ simulator, steward }: RunWorld, seconds: number): Promise<void> {
  await simulator.advance(seconds)
  steward.clock.jump(seconds)
}

/** Advances PVE's and Steward's time, and waits for the next reading and check. */
export async function advanceAndAwaitCheck(world: RunWorld, seconds: number): Promise<void> {
  await advanceClocks(world, seconds)
  // Otherwise the machine's speed would decide how many jumps pass before a reading or a message arrives.
  await waitUntilIdle()
  const from = world.steward.clock.now() / 1000 - 1
  await eventually(async () => {
    const { parts } = await clusterStatusOf(world.root, cluster)
    if (parts.some(({ part, readAt }) => part === 'diagnosis' && (readAt ?? 0) >= from)) return true
    await advanceClocks(world, 1)
    return false
  }, 'a reading')
}

/** A target that gets every warning at once, as it is set up in a new installation. */
export const defaultTargetSettings: TargetSettings = {
  name: 'Phone',
  kind: 'ntfy',
  settings: {},
  isPrivate: true,
  locale: 'en',
  severity: 'warning',
  route: { clusters: [], areas: [], tags: [] },
  quiet: null,
  repeatHours: null,
  enabled: true,
}

export const saveTarget = (
  { root }: Pick<RunWorld, 'root'>,
  target: string,
  more: Partial<TargetInput>,
): Promise<NotificationTarget> =>
  root.call('saveTarget', { params: { target }, body: { ...defaultTargetSettings, secrets: {}, ...more } })

export { testProblem } from '../../../health/incidents/testing/problem.ts'
