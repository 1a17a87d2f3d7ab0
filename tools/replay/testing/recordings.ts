import { calls, type CallName } from '@steward/pve-client'
import { readStory, stories, type Recording } from '@steward/pve-recordings'

/** Unix seconds at which the answer came. */
export const secondsOf = ({ at, elapsed }: Recording) => Math.floor((at + elapsed) / 1000)

const all = stories.flatMap(readStory).toSorted((a, b) => secondsOf(a) - secondsOf(b))
const byName = new Map(all.map((recording) => [recording.name, recording]))

/** All recorded reads, oldest first. */
export const allReads: readonly Recording[] = all.filter(({ method }) => method === 'GET')

export const exists = (name: string) => byName.has(name)

export function recordingOf(name: string): Recording {
  const recording = byName.get(name)
  if (!recording) throw new Error(`there is no recording ${name}`)
  return recording
}

/** The answer as the client returns it, parsed by the schema of its call. */
export const dataOf = (call: CallName, recording: Recording): unknown => calls[call].reply.parse(recording.body?.data)

/** The status line of a refusal, null for an answer. */
export const refusalOf = ({ status, reason }: Recording) => (status === 200 ? null : `${status} ${reason}`)

const patterns = new Map<CallName, RegExp>()
/** The values of the path's parameters, or null if the recording is of another call. */
export function placeOf(call: CallName, recording: Recording): string[] | null {
  const pattern = patterns.get(call) ?? new RegExp(`^${calls[call].path.replaceAll(/\{[a-z]+\}/g, '([^/]+)')}$`)
  patterns.set(call, pattern)
  return pattern.exec(recording.path.replace(/\?.*$/, ''))?.slice(1) ?? null
}

/**
 * The newest answer to a call up to a moment. In a series, an answer that equals the previous one was not recorded, so an
 * older one of the same series is the answer of this moment too.
 */
export function newest(call: CallName, { series, until }: { series: RegExp; until: number }) {
  return (
    allReads.findLast(
      (recording) => series.test(recording.name) && secondsOf(recording) <= until && placeOf(call, recording) !== null,
    ) ?? null
  )
}
