import { pveCalls, type CallName } from '@steward/pve-client'
import { readStoryRecordings, recordedStoryNames, type Recording } from '@steward/pve-recordings'

/** The time at which a recorded response arrived, in Unix seconds. */
export const responseTimeOf = ({ at, elapsed }: Recording) => Math.floor((at + elapsed) / 1000)

const all = recordedStoryNames.flatMap(readStoryRecordings).toSorted((a, b) => responseTimeOf(a) - responseTimeOf(b))
const byName = new Map(all.map((recording) => [recording.name, recording]))

/** All recorded reads, oldest first. */
export const recordedReads: readonly Recording[] = all.filter(({ method }) => method === 'GET')

export const hasRecording = (name: string) => byName.has(name)

export function recordingOf(name: string): Recording {
  const recording = byName.get(name)
  if (!recording) throw new Error(`there is no recording ${name}`)
  return recording
}

/** A recorded response as the client would return it, parsed with its call's schema. */
export const dataOf = (call: CallName, recording: Recording): unknown =>
  pveCalls[call].reply.parse(recording.body?.data)

/** The status line of a recorded error; null for a successful response. */
export const errorStatusOf = ({ status, reason }: Recording) => (status === 200 ? null : `${status} ${reason}`)

const patterns = new Map<CallName, RegExp>()
/** The values of a call's path parameters in a recording; null if the recording is of another call. */
export function pathParamsOf(call: CallName, recording: Recording): string[] | null {
  const pattern = patterns.get(call) ?? new RegExp(`^${pveCalls[call].path.replaceAll(/\{[a-z]+\}/g, '([^/]+)')}$`)
  patterns.set(call, pattern)
  return pattern.exec(recording.path.replace(/\?.*$/, ''))?.slice(1) ?? null
}

/**
 * The newest response to a call up to a given time. A response that equaled the previous one in its series was not
 * recorded, so an older one from the same series also applies to this moment.
 */
export function newestRecording(call: CallName, { series, until }: { series: RegExp; until: number }) {
  return (
    recordedReads.findLast(
      (recording) =>
        series.test(recording.name) && responseTimeOf(recording) <= until && pathParamsOf(call, recording) !== null,
    ) ?? null
  )
}
