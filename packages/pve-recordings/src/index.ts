import { readdirSync, readFileSync } from 'node:fs'

/** A recorded request to a real PVE, and its response. */
export interface Recording {
  readonly name: string
  /** When it was sent, in Unix milliseconds. */
  readonly at: number
  /** The response time in milliseconds. */
  readonly elapsed: number
  /** Such as `root@pam (ticket)`, `root@pam!full (API token) via pve2` or `anonymous`. */
  readonly auth: string
  readonly method: string
  /** Without `/api2/json`. */
  readonly path: string
  readonly params: Readonly<Record<string, unknown>>
  /** Absent if the client gave up waiting. */
  readonly status?: number
  /** The text of the status line, in which PVE explains an error. */
  readonly reason: string
  readonly headers: Readonly<Record<string, string>>
  /** Absent if the response was not JSON. */
  readonly body?: Readonly<Record<string, unknown>>
}

const folder = new URL('../stories/', import.meta.url)

export const recordedStoryNames: readonly string[] = readdirSync(folder).map((file) => file.replace('.jsonl', ''))

/** Defaults that the recording files omit, because most responses have them. */
const usual = {
  params: {},
  reason: 'OK',
  headers: {
    Connection: 'Keep-Alive',
    Server: 'pve-api-daemon/3.0',
    'Content-Type': 'application/json;charset=UTF-8',
  },
}

/** The recordings of one story, in the order of the requests. */
export function readStoryRecordings(story: string): Recording[] {
  const lines = readFileSync(new URL(`${story}.jsonl`, folder), 'utf8')
    .trimEnd()
    .split('\n')
  return lines.map((line) => {
    const recording = JSON.parse(line)
    return { ...usual, ...recording, at: Date.parse(recording.at) }
  })
}

/** What one node answered during an outage. A list that is left out has not changed; all are null without an answer. */
export interface OutageFrame {
  /** Unix seconds. */
  readonly at: number
  readonly node: string
  readonly status?: readonly object[] | null
  /** By `id`, the fields that have changed. */
  readonly resources?: readonly { id: string }[] | null
  readonly ha?: readonly object[] | null
  readonly tasks?: readonly object[] | null
}

export const readOutageRecording = (name: string): OutageFrame[] =>
  readFileSync(new URL(`../outages/${name}.jsonl`, import.meta.url), 'utf8')
    .trimEnd()
    .split('\n')
    .map((line) => JSON.parse(line))
