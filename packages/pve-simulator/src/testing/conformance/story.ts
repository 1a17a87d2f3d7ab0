import { readFileSync } from 'node:fs'
import type { Fields } from '../../control/input.ts'
import { fieldsOf, listOf, textOf } from '../../control/input.ts'
import { World, type WorldDescription } from '../../world/description.ts'

/** A change of the world without a recorded request: an event of the control port, or an unrecorded call. */
export interface Happening {
  /** The name of the recording just before which this happens. */
  readonly before?: string | undefined
  /** The time of day at which this happens, as an alternative to `before`. */
  readonly at?: string | undefined
  readonly event?: Fields | undefined
  /** The body for the control port's `POST /world`. */
  readonly patch?: Fields | undefined
  readonly call?:
    | {
        readonly method: string
        readonly path: string
        readonly form: Fields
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
  readonly form: Fields
}

/** The cluster of a recorded story before the first request, and what the recordings do not say. Read from `stories/`. */
export interface Setting {
  /** Maps recording names to the node that was queried. The first match wins. */
  readonly via: readonly (readonly [names: RegExp, node: string])[]
  readonly world: WorldDescription
  readonly happenings: readonly Happening[]
  readonly calls: readonly StartedTask[]
  /** The default configuration per guest type, used if no recording shows one. `{vmid}` is replaced with the ID. */
  readonly usualConfig: Fields
  /** By guest id: the differences from the usual configuration; null for a missing option. */
  readonly configs: Fields
  /** Guests that do not react as usual, by id. */
  readonly behaviours: Fields
  /** The wrong passwords that were sent, by recording name. */
  readonly passwords: Fields
  /** The credentials that a request omitted, by recording name. */
  readonly without: Fields
}

const read = (name: string): Fields =>
  fieldsOf(JSON.parse(readFileSync(new URL(`stories/${name}.json`, import.meta.url), 'utf8')))

export function settingOf(story: string): Setting {
  const given = read(story)
  return {
    world: World.parse(given.world),
    via: listOf(given, 'via').map((one) => {
      const [names, node] = Array.isArray(one) ? one.map(String) : []
      return [new RegExp(names ?? ''), node ?? ''] as const
    }),
    happenings: listOf(given, 'happenings').map((one) => happeningOf(fieldsOf(one))),
    usualConfig: fieldsOf(given.usualConfig),
    configs: fieldsOf(given.configs),
    calls: listOf(given, 'calls')
      .map(fieldsOf)
      .map((one) => ({
        task: textOf(one, 'task') ?? '',
        method: textOf(one, 'method') ?? 'POST',
        path: textOf(one, 'path') ?? '',
        form: fieldsOf(one.form),
      })),
    behaviours: fieldsOf(given.behaviours),
    passwords: fieldsOf(given.passwords),
    without: fieldsOf(given.without),
  }
}

function happeningOf(given: Fields): Happening {
  const call = fieldsOf(given.call)
  return {
    before: textOf(given, 'before'),
    at: textOf(given, 'at'),
    event: given.event === undefined ? undefined : fieldsOf(given.event),
    patch: given.patch === undefined ? undefined : fieldsOf(given.patch),
    call:
      given.call === undefined
        ? undefined
        : {
            method: textOf(call, 'method') ?? 'POST',
            path: textOf(call, 'path') ?? '',
            form: fieldsOf(call.form),
            as: textOf(call, 'as') ?? 'root@pam!full',
            node: textOf(call, 'node'),
          },
  }
}

/** The minimum share of responses that must match, per story and overall. */
export const floors: Readonly<Record<string, number>> = Object.fromEntries(
  Object.entries(read('floors')).map(([story, share]) => [story, Number(share)]),
)
