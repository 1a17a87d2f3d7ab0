import { subjectKey, type DetectedProblem, type ProblemSubject } from '@steward/diagnostics'
import { createApi, createTransport } from '@steward/pve-client'
import type { SimulatorInfo, Simulator } from '@steward/testing/start-simulator'
import { unixSeconds, systemClock } from '../../../runtime/clock.ts'
import { diagnoseOnce } from '../../../health/problems/diagnose-once.ts'
import type { ReadingsSource } from '../../../pve/readers/cluster-poller.ts'
import { readClusterOnce } from '../../../pve/readers/read-once.ts'

/** One reading of the simulator's current world. */
export async function readWorld({ nodes, readingToken }: SimulatorInfo, guests = 500): Promise<ReadingsSource> {
  const transport = createTransport({ endpoints: nodes })
  try {
    const api = createApi(transport, { kind: 'token', token: readingToken })
    return await readClusterOnce({ api, transport, clock: systemClock, guests })
  } finally {
    await transport.close()
  }
}

export const loadWorldIntoSimulator = (simulator: Simulator, world: unknown, pve: string): Promise<SimulatorInfo> =>
  simulator.ask('/world', { name: 'copy', world, pve })

/** A UPID and the objects in it differ in each world; other subjects differ only in their names. */
const withoutIds = (subject: ProblemSubject) =>
  subjectKey(subject).replace(/UPID:([^:]*):[^:]*:[^:]*:[^:]*:([^:]*):([^:]*):.*/, 'UPID:$1:$2:$3')
const lineOf = ({ rule, subject, severity }: DetectedProblem) => `${rule} ${withoutIds(subject)} ${severity}`

/** The simulated load depends on the hour of the day. */
const volatile = new Set(['node-cpu-high', 'node-iowait-high'])

/** All problems of a reading, including consequences of others. */
export function problemsOf(source: ReadingsSource): string[] {
  const { roots } = diagnoseOnce(source, 'production', unixSeconds(systemClock))
  return roots
    .flatMap(({ cause, folded }) => [cause, ...folded].filter(({ rule }) => !volatile.has(rule)).map(lineOf))
    .toSorted()
}

/** The same lines with the new names; a word is looked up as each kind of name that it can be. */
export function withAnonymizedNames(lines: readonly string[], names: ReadonlyMap<string, string>): string[] {
  const byOld = new Map([...names].map(([key, name]) => [key.slice(key.indexOf(' ') + 1), name]))
  const pool = (text: string) => names.get(`zfs-pool ${text}`) ?? text
  return lines
    .map((line) =>
      line
        .replaceAll(/(?<=[ /:])[^\s:/]+/g, (token) => byOld.get(token) ?? token)
        .replace(/(?<=\/zfs-)(.+?)(?=(-frag|-scrub)? )/, pool),
    )
    .toSorted()
}
