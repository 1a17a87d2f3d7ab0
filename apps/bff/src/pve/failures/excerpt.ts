import { type Failure, findCauses, tellingLines } from '@steward/causes'

const firstLines = 10
const lastLines = 40

/** The part of a log that is worth keeping: its ends, and whatever points to a cause. */
export function excerptOf(failure: Failure): string[] {
  const { log } = failure
  if (log.length <= firstLines + lastLines) return [...log]
  const telling = new Set(
    [...findCauses(failure).map(({ evidence }) => evidence), ...tellingLines(failure)].map((line) => line.trim()),
  )
  return log.filter((line, at) => telling.delete(line.trim()) || at < firstLines || at >= log.length - lastLines)
}
