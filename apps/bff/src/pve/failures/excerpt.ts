import { type Failure, findCauses, keyLines } from '@steward/causes'

const firstLines = 10
const lastLines = 40

/** The part of a log that is worth keeping: its ends, and whatever points to a cause. */
export function excerptOf(failure: Failure): string[] {
  const { log } = failure
  if (log.length <= firstLines + lastLines) return [...log]
  const relevant = new Set(
    [...findCauses(failure).map(({ evidence }) => evidence), ...keyLines(failure)].map((line) => line.trim()),
  )
  return log.filter((line, at) => relevant.delete(line.trim()) || at < firstLines || at >= log.length - lastLines)
}
