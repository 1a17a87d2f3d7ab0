import { parseArgs } from 'node:util'
import { UsageError } from './usage-error.ts'
import type { PveVersion } from './world/description.ts'
import { pveVersions } from './world/pve-versions.ts'
import type { LoadedWorld } from './world/world-file.ts'

export interface SimulatorOptions {
  readonly scenario: string
  readonly port: number
  readonly controlPort: number
  readonly speed: number
  readonly pve: PveVersion
  /** The number of guests in the scenario `large`. */
  readonly guests?: number | undefined
  /** The path of the dispatcher that each node's SSH port runs. Without it there are no SSH ports. */
  readonly dispatcher?: string | undefined
  /** A world from a file, which is loaded first. */
  readonly given?: LoadedWorld | undefined
  /** Disables background activity: no backups, restarts or downloads. */
  readonly quiet?: boolean
  /** Holds the clock at this moment (milliseconds since 1970). Time then only passes when it is advanced. */
  readonly heldAt?: number | undefined
  /** Gives the home lab the task and backup history that the demo shows. */
  readonly withPast?: boolean
}

export const helpText = `A simulated Proxmox VE: an HTTPS API per node on 127.0.0.1, for tests and demonstrations.

  node packages/pve-simulator/src/main.ts [options]

  --scenario NAME      the simulated world (home-lab)
  --world FILE         a world from a JSON file instead, see docs/world-file.md
  --port N             port of the first node, the others follow; 0 takes free ports (0)
  --control-port N     plain HTTP port that controls the world (0)
  --speed N            tasks and timeouts take 1/N of their time, statistics do not (1)
  --pve VERSION        the simulated version: ${pveVersions.join(', ')} (${pveVersions[0]}, or that of the file)
  --dispatcher FILE    opens an SSH port per node that runs this forced command (none)
  --guests N           number of guests in the scenario large (5000)
  --quiet              no background activity: no backups, restarts or downloads
  --held-at MS         holds the clock at this Unix time in milliseconds, until the control port advances it
  --with-past          the home lab has two weeks of backups at its job's hour, and uptimes that match its tasks

Scenarios: `

export const isSimulatedPveVersion = (text: string): text is PveVersion =>
  pveVersions.some((version) => version === text)

/** Parses the command line. `openWorld` is passed in, so that the code for world files is only loaded when needed. */
export async function parseSimulatorOptions(
  args: readonly string[],
  scenarios: readonly string[],
  openWorld: (path: string, pve: PveVersion | undefined) => Promise<LoadedWorld>,
): Promise<SimulatorOptions | 'help'> {
  const { values } = parse(args)
  if (values.help) return 'help'
  if (values.world !== undefined && values.scenario !== undefined)
    throw new UsageError('Use either --scenario or --world, not both.')
  const scenario = values.scenario ?? 'home-lab'
  if (!scenarios.includes(scenario))
    throw new UsageError(`There is no scenario "${scenario}". There are: ${scenarios.join(', ')}.`)
  const { pve } = values
  if (pve !== undefined && !isSimulatedPveVersion(pve))
    throw new UsageError(`--pve takes ${pveVersions.join(' or ')}, not "${pve}".`)
  const speed = number(values.speed ?? '1', '--speed')
  if (speed <= 0) throw new UsageError('--speed must be more than 0.')
  const given = values.world === undefined ? undefined : await openWorld(values.world, pve)
  return {
    scenario: given?.name ?? scenario,
    given,
    pve: pve ?? pveVersions[0],
    speed,
    port: number(values.port ?? '0', '--port'),
    dispatcher: values.dispatcher,
    quiet: values.quiet ?? false,
    heldAt: values['held-at'] === undefined ? undefined : wholeNumber(values['held-at'], '--held-at'),
    withPast: values['with-past'] ?? false,
    controlPort: number(values['control-port'] ?? '0', '--control-port'),
    guests: values.guests === undefined ? undefined : wholeNumber(values.guests, '--guests'),
  }
}

function parse(args: readonly string[]) {
  try {
    return parseArgs({
      args: [...args],
      options: {
        scenario: { type: 'string' },
        world: { type: 'string' },
        port: { type: 'string' },
        'control-port': { type: 'string' },
        speed: { type: 'string' },
        pve: { type: 'string' },
        guests: { type: 'string' },
        dispatcher: { type: 'string' },
        quiet: { type: 'boolean' },
        'held-at': { type: 'string' },
        'with-past': { type: 'boolean' },
        help: { type: 'boolean' },
      },
    })
  } catch (error) {
    throw new UsageError(error instanceof Error ? error.message : String(error))
  }
}

function number(text: string, name: string): number {
  const value = Number(text)
  if (!Number.isFinite(value)) throw new UsageError(`${name} takes a number, not "${text}".`)
  return value
}

function wholeNumber(text: string, name: string): number {
  const value = number(text, name)
  if (!Number.isInteger(value) || value < 0) throw new UsageError(`${name} takes a whole number, not "${text}".`)
  return value
}
