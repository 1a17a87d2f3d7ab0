import { type SimulatorInfo, type Simulator, startSimulator } from './start-simulator.ts'

/** Idle simulators, keyed by the options that only a new process can change. */
const idle = new Map<string, Simulator[]>()

/**
 * Like `startSimulator`, for tests that each need a new world. A stopped simulator is reused with the next world, which
 * takes a tenth of the time of a new process, and runs on code that is already optimised.
 */
export async function acquireSimulator(args: readonly string[] = []): Promise<Simulator> {
  const { scenario = 'home-lab', speed = '1', pve, quiet, heldAt, rest } = worldIn(args)
  const kind = JSON.stringify(rest)
  const free = idle.get(kind)?.pop()
  const simulator = free
    ? {
        ...free,
        ...(await free.ask<SimulatorInfo>('/scenario', { name: scenario, speed: Number(speed), pve, quiet, heldAt })),
      }
    : await startSimulator(args)
  if (free) await simulator.ask('/requests/reset', {})
  let isStopped = false
  return {
    ...simulator,
    async stop() {
      // A simulator that was released twice would be handed to two tests at once.
      if (isStopped) return
      isStopped = true
      // Stop the clock, or the idle simulator would keep using the CPU.
      await simulator.ask('/time/stop', {})
      idle.set(kind, [...(idle.get(kind) ?? []), simulator])
    },
  }
}

type WorldArguments = {
  scenario?: string
  speed?: string
  pve: string | null
  quiet: boolean
  heldAt: number | null
  rest: string[]
}

function worldIn(args: readonly string[]) {
  const world: WorldArguments = { pve: null, quiet: false, heldAt: null, rest: [] }
  for (let at = 0; at < args.length; at += 1) {
    const arg = args[at] ?? ''
    const value = args[at + 1] ?? ''
    if (arg === '--quiet') world.quiet = true
    else if (arg === '--scenario') world.scenario = value
    else if (arg === '--speed') world.speed = value
    else if (arg === '--pve') world.pve = value
    else if (arg === '--held-at') world.heldAt = Number(value)
    else {
      world.rest.push(arg)
      continue
    }
    if (arg !== '--quiet') at += 1
  }
  return world
}
