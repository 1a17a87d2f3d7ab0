import { subjectKey, type Judged, type Subject } from '@steward/diagnostics'
import { createApi, createTransport } from '@steward/pve-client'
import type { Ready, Simulator } from '@steward/testing/start-simulator'
import { seconds, systemClock } from '../../../runtime/clock.ts'
import { judgeOnce } from '../../diagnosis/judge-once.ts'
import type { Source } from '../../readers/cluster-poller.ts'
import { readOnce } from '../../readers/read-once.ts'

/** One reading of the simulator's current world. */
export async function readWorld({ nodes, readingToken }: Ready, guests = 500): Promise<Source> {
  const transport = createTransport({ endpoints: nodes })
  try {
    const api = createApi(transport, { kind: 'token', token: readingToken })
    return await readOnce({ api, transport, clock: systemClock, guests })
  } finally {
    await transport.close()
  }
}

export const play = (simulator: Simulator, world: unknown, pve: string): Promise<Ready> =>
  simulator.ask('/world', { name: 'copy', world, pve })

/** A UPID and the objects in it differ in each world; other subjects differ only in their names. */
const withoutIds = (subject: Subject) =>
  subjectKey(subject).replace(/UPID:([^:]*):[^:]*:[^:]*:[^:]*:([^:]*):([^:]*):.*/, 'UPID:$1:$2:$3')
const lineOf = ({ rule, subject, severity }: Judged) => `${rule} ${withoutIds(subject)} ${severity}`

/** The simulated load depends on the hour of the day. */
const volatile = new Set(['node-cpu-high', 'node-iowait-high'])

/** All problems of a reading, including consequences of others. */
export function problemsOf(source: Source): string[] {
  const { roots } = judgeOnce(source, 'production', seconds(systemClock))
  return roots
    .flatMap(({ cause, folded }) => [cause, ...folded].filter(({ rule }) => !volatile.has(rule)).map(lineOf))
    .toSorted()
}

/** The same lines with the new names; a word is looked up as each kind of name that it can be. */
export function renamed(lines: readonly string[], names: ReadonlyMap<string, string>): string[] {
  const byOld = new Map([...names].map(([key, name]) => [key.slice(key.indexOf(' ') + 1), name]))
  const pool = (text: string) => names.get(`zfs-pool ${text}`) ?? text
  return lines
    .map((line) =>
      line
        .replaceAll(/(?<=[ /:])[^\s:/]+/g, (token) => byOld.get(token) ?? token)
        .replace(/(?<=\/zfs-)(.+?)(?=(-frag)? )/, pool),
    )
    .toSorted()
}
