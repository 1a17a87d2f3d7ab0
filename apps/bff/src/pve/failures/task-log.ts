import type { PveApi } from '@steward/pve-client'

const linesAtOnce = 500
const maxLineLength = 2000

/** The beginning of a log names the operation, and its end the failure. Between them is mostly progress. */
export async function readTaskLogEnds(
  api: PveApi,
  upid: string,
  call: { signal?: AbortSignal } = {},
): Promise<string[]> {
  const task = { node: upid.split(':')[1] ?? '', upid, limit: linesAtOnce }
  const { data: head, total = 0 } = await api.call('taskLog', task, call)
  const start = Math.max(linesAtOnce, total - linesAtOnce)
  const tail = total > linesAtOnce ? (await api.call('taskLog', { ...task, start }, call)).data : []
  return [...head, ...tail].map(({ t }) => shorten(t))
}

/** PVE puts the reason behind the whole command line. */
const shorten = (line: string): string =>
  line.length > maxLineLength ? `${line.slice(0, maxLineLength / 2)}…${line.slice(-maxLineLength / 2)}` : line
