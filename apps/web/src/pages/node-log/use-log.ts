import type { LogLine, NodeLogReply } from '@steward/contracts'
import { useCallback, useEffect, useRef, useState } from 'react'
import { api, type ApiError, toApiError } from '../../api/index.ts'

const pollMs = 3000
const retryMs = 15_000
/** A page that stays open for days drops its oldest lines. */
const keptLines = 5000

/** `id` stays the same when lines are added at either end. */
export type ShownLine = LogLine & { id: number }
export type LoadedLog = Omit<NodeLogReply, 'lines'> & { lines: ShownLine[]; isTrimmed: boolean }
export type LogDirection = 'earlier' | 'later'
export type LogSource = { cluster: string; node: string; unit: string | undefined; at: number | undefined }

const numbered = (lines: readonly LogLine[], first: number): ShownLine[] =>
  lines.map((line, index) => ({ ...line, id: first + index }))

export function withLogPage(log: LoadedLog | null, page: NodeLogReply, direction: LogDirection): LoadedLog {
  if (!log) return { ...page, lines: numbered(page.lines, 0), isTrimmed: false }
  if (direction === 'earlier') {
    const lines = [...numbered(page.lines, (log.lines[0]?.id ?? 0) - page.lines.length), ...log.lines]
    return { ...log, lines, earlier: page.earlier }
  }
  const next = { ...log, later: page.later, hasLater: page.hasLater }
  if (page.lines.length === 0) return next
  const lines = [...log.lines, ...numbered(page.lines, (log.lines.at(-1)?.id ?? -1) + 1)]
  // Lines that the user has asked for beyond the limit are not dropped all at once.
  const limit = Math.max(keptLines, log.lines.length)
  return lines.length > limit
    ? { ...next, lines: lines.slice(-limit), earlier: null, isTrimmed: true }
    : { ...next, lines }
}

export const isPermissionError = ({ code }: ApiError): boolean => code === 'forbidden' || code === 'pve-refused'
const isFinal = (error: ApiError): boolean => isPermissionError(error) || error.code === 'bad-input'

/** Reads a log and follows its end. The component needs a new key when the source changes. */
export function useNodeLog({ cluster, node, unit, at }: LogSource, isPaused: boolean) {
  const [log, setLog] = useState<LoadedLog | null>(null)
  const [error, setError] = useState<ApiError | null>(null)
  const [busy, setBusy] = useState<LogDirection | null>(null)
  const reading = useRef(new Set<LogDirection>())

  const read = useCallback(
    async (direction: LogDirection, page: string | null) => {
      // The same page must not be added twice.
      if (reading.current.has(direction)) return
      reading.current.add(direction)
      try {
        const query = page === null ? { unit, at } : { unit, page }
        const reply = await api.readNodeLog({ params: { cluster, node }, query })
        setLog((known) => withLogPage(page === null ? null : known, reply, direction))
        setError(null)
      } catch (failure) {
        setError(toApiError(failure))
      } finally {
        reading.current.delete(direction)
      }
    },
    [cluster, node, unit, at],
  )
  useEffect(() => void read('later', null), [read])

  const later = log?.later ?? null
  const follows = later !== null && !isPaused && (at === undefined || !log?.hasLater) && !(error && isFinal(error))
  const waitMs = error ? retryMs : pollMs
  useEffect(() => {
    if (!follows) return
    const timer = setInterval(() => document.hidden || void read('later', later), waitMs)
    return () => clearInterval(timer)
  }, [follows, later, waitMs, read])

  const more = (direction: LogDirection) => {
    setBusy(direction)
    void read(direction, log?.[direction] ?? null).then(() => setBusy(null))
  }
  return { log, error, busy, follows, more }
}
