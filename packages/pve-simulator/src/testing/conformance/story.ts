import { readFileSync } from 'node:fs'
import type { JsonFields } from '../../control/input.ts'
import { jsonFieldsOf, arrayField, stringField } from '../../control/input.ts'
import { World, type PveVersion, type WorldDescription } from '../../world/description.ts'
import { pveVersions } from '../../world/pve-versions.ts'

/** A change of the world without a recorded request: an event of the control port, or an unrecorded call. */
export interface UnrecordedEvent {
  /** The name of the recording just before which this happens. */
  readonly before?: string | undefined
  /** The time of day at which this happens, as an alternative to `before`. */
  readonly at?: string | undefined
  readonly event?: JsonFields | undefined
  /** The body for the control port's `POST /world`. */
  readonly patch?: JsonFields | undefined
  readonly call?:
    | {
        readonly method: string
        readonly path: string
        readonly form: JsonFields
        readonly as: string
        readonly node: string | undefined
      }
    | undefined
}

/** The request that started an unrecorded task, if the task's id is not enough to find it. */
export interface StartedTask {
  /** A part of the recorded task id. */
  readonly task: string
  readonly method: string
  readonly path: string
  readonly form: JsonFields
}

/** The cluster of a recorded story before the first request, and what the recordings do not say. Read from `stories/`. */
export interface StorySetup {
  /** Maps recording names to the node that was queried. The first match wins. */
  readonly via: readonly (readonly [names: RegExp, node: string])[]
  readonly pve: PveVersion
  readonly world: WorldDescription
  readonly happenings: readonly UnrecordedEvent[]
  readonly calls: readonly StartedTask[]
  /** The default configuration per guest type, used if no recording shows one. `{vmid}` is replaced with the ID. */
  readonly usualConfig: JsonFields
  /** By guest id: the differences from the usual configuration; null for a missing option. */
  readonly configs: JsonFields
  /** Guests that do not react as usual, by id. */
  readonly behaviours: JsonFields
  /** The wrong passwords that were sent, by recording name. */
  readonly passwords: JsonFields
  /** The credentials that a request omitted, by recording name. */
  readonly without: JsonFields
}

const read = (name: string): JsonFields =>
  jsonFieldsOf(JSON.parse(readFileSync(new URL(`stories/${name}.json`, import.meta.url), 'utf8')))

export function storySetupOf(story: string): StorySetup {
  const given = read(story)
  return {
    pve: pveVersions.find((version) => version === given.pve) ?? '9.2',
    world: World.parse(given.world),
    via: arrayField(given, 'via').map((field) => {
      const [names, node] = Array.isArray(field) ? field.map(String) : []
      return [new RegExp(names ?? ''), node ?? ''] as const
    }),
    happenings: arrayField(given, 'happenings').map((field) => happeningOf(jsonFieldsOf(field))),
    usualConfig: jsonFieldsOf(given.usualConfig),
    configs: jsonFieldsOf(given.configs),
    calls: arrayField(given, 'calls')
      .map(jsonFieldsOf)
      .map((entry) => ({
        task: stringField(entry, 'task') ?? '',
        method: stringField(entry, 'method') ?? 'POST',
        path: stringField(entry, 'path') ?? '',
        form: jsonFieldsOf(entry.form),
      })),
    behaviours: jsonFieldsOf(given.behaviours),
    passwords: jsonFieldsOf(given.passwords),
    without: jsonFieldsOf(given.without),
  }
}

function happeningOf(given: JsonFields): UnrecordedEvent {
  const call = jsonFieldsOf(given.call)
  return {
    before: stringField(given, 'before'),
    at: stringField(given, 'at'),
    event: given.event === undefined ? undefined : jsonFieldsOf(given.event),
    patch: given.patch === undefined ? undefined : jsonFieldsOf(given.patch),
    call:
      given.call === undefined
        ? undefined
        : {
            method: stringField(call, 'method') ?? 'POST',
            path: stringField(call, 'path') ?? '',
            form: jsonFieldsOf(call.form),
            as: stringField(call, 'as') ?? 'root@pam!full',
            node: stringField(call, 'node'),
          },
  }
}

/** The minimum share of responses that must match, per story and overall. */
export const minimumMatchRates: Readonly<Record<string, number>> = Object.fromEntries(
  Object.entries(read('floors')).map(([story, share]) => [story, Number(share)]),
)
