import type { Recording } from '@steward/pve-recordings'
import { applyEvent } from '../../control/events.ts'
import { jsonFieldsOf, stringField } from '../../control/input.ts'
import type { Simulator } from '../../simulator.ts'
import type { GuestDescription } from '../../world/description.ts'
import { addKnownGuest } from './apply.ts'
import { recordedStateOf, type GuestFact } from './recorded-state.ts'
import type { StorySetup } from './story.ts'
import type { SeenTask } from './unrecorded-tasks.ts'

type Config = Record<string, string | number>

/** The guests of a story, as far as its recordings and its setting describe them. */
export class StoryGuests {
  readonly #simulator: Simulator
  readonly #setting: StorySetup
  readonly #recordings: readonly Recording[]
  readonly #known: ReadonlyMap<number, GuestFact>
  /** Guests that a recorded request creates, so the simulator creates them itself. */
  readonly #created: ReadonlySet<number>

  constructor(simulator: Simulator, setting: StorySetup, recordings: readonly Recording[]) {
    this.#simulator = simulator
    this.#setting = setting
    this.#recordings = recordings
    this.#known = knownGuests(recordings)
    this.#created = new Set(
      recordings
        .filter(
          (recording) =>
            recording.method === 'POST' && recording.status === 200 && /\/(?:qemu|lxc|clone)$/.test(recording.path),
        )
        .map((recording) => Number(recording.params.newid ?? recording.params.vmid)),
    )
  }

  /** The guests that existed before the first request. */
  atBeginning(tasks: readonly SeenTask[], begin: number): GuestFact[] {
    const later = new Map(
      tasks
        .filter((task) => task.began >= begin && /create|restore/.test(task.type))
        .map((task) => [Number(task.id), task.began]),
    )
    const states = new Map<number, GuestFact>()
    for (const recording of this.#recordings)
      for (const fact of recordedStateOf(recording).guests)
        if (fact.state !== undefined && !states.has(fact.vmid)) states.set(fact.vmid, fact)
    return [...this.#known.values()]
      .filter(
        (fact) => this.#firstSeen(fact.vmid) < (later.get(fact.vmid) ?? Infinity) && !this.#created.has(fact.vmid),
      )
      .map((fact) => ({ ...states.get(fact.vmid), ...fact, config: this.#configOf(fact) }))
  }

  /** Removes the default options that the simulator adds to a guest, leaving only the recorded ones. */
  async trim(guests: readonly GuestFact[]): Promise<void> {
    for (const fact of guests) {
      const guest = this.#simulator.world.guests.get(fact.vmid)
      const wanted = { ...guestDescriptionOf(fact).config, name: 0, hostname: 0, lock: 0 }
      for (const key of Object.keys(guest?.config ?? {})) if (!(key in wanted)) delete guest?.config[key]
      await this.#behave(fact.vmid)
    }
  }

  /** Adds a guest that a recording shows and the simulator does not have. */
  async add(fact: GuestFact): Promise<void> {
    const whole = { ...this.#known.get(fact.vmid), ...fact }
    await addKnownGuest(this.#simulator, { ...whole, config: this.#configOf(whole) })
    await this.#behave(fact.vmid)
  }

  /** Adds a guest before it is used, unless a recorded request makes it. */
  async need(vmid: number): Promise<void> {
    const fact = this.#known.get(vmid)
    if (fact && !this.#simulator.world.guests.has(vmid) && !this.#created.has(vmid)) await this.add(fact)
  }

  async #behave(vmid: number): Promise<void> {
    const behaviour = stringField(this.#setting.behaviours, String(vmid))
    if (behaviour !== undefined && this.#simulator.world.guests.has(vmid))
      await applyEvent(this.#simulator, { type: 'guest-set', vmid, behaviour })
  }

  /** The time of the first recording about a guest, in seconds. */
  #firstSeen(vmid: number): number {
    const about = new RegExp(`/(?:qemu|lxc)/${vmid}(?:/|$)`)
    const first = this.#recordings.find(
      (recording) =>
        (about.test(recording.path) && !/does not exist/.test(recording.reason)) ||
        recordedStateOf(recording).guests.some((fact) => fact.vmid === vmid),
    )
    return (first?.at ?? 0) / 1000
  }

  /** Where no recording shows a configuration, the usual one applies: all guests were made by the same command. */
  #configOf(fact: GuestFact): Config {
    const usual = Object.entries(jsonFieldsOf(this.#setting.usualConfig[fact.type ?? 'qemu'])).map(([key, value]) => [
      key,
      typeof value === 'number' ? value : String(value).replaceAll('{vmid}', String(fact.vmid)),
    ])
    const own = Object.entries(jsonFieldsOf(this.#setting.configs[String(fact.vmid)]))
    const config: Config = {
      ...Object.fromEntries(usual),
      ...(fact.memory === undefined ? {} : { memory: fact.memory }),
      ...(fact.cores === undefined ? {} : { cores: fact.cores }),
    }
    for (const [key, value] of own) if (value === null) delete config[key]
    Object.assign(config, fact.config)
    for (const [key, value] of own) if (typeof value === 'string' || typeof value === 'number') config[key] = value
    return config
  }
}

export const guestDescriptionOf = (fact: GuestFact): GuestDescription => ({
  vmid: fact.vmid,
  node: fact.node ?? '',
  type: fact.type ?? 'qemu',
  run: fact.state ?? 'stopped',
  agent: 'dead',
  faults: { noBalloonDriver: true },
  bootTime: 1,
  age: 600,
  uptime: 60,
  ...(fact.name === undefined ? {} : { name: fact.name }),
  ...(typeof fact.lock === 'string' ? { lock: fact.lock } : {}),
  config: {
    ...fact.config,
    ...(fact.template === true ? { template: 1 } : {}),
    ...(typeof fact.tags === 'string' ? { tags: fact.tags } : {}),
  },
})

function knownGuests(recordings: readonly Recording[]): Map<number, GuestFact> {
  const known = new Map<number, GuestFact>()
  for (const recording of recordings)
    for (const fact of recordedStateOf(recording).guests) {
      const { state: _, lock: __, pending: ___, snapshots: ____, stale: _____, ...lasting } = fact
      known.set(fact.vmid, { ...lasting, ...known.get(fact.vmid) })
    }
  return known
}
