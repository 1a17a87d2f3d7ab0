import type { Failure } from '../define-cause.ts'
import { failedParts } from './failed-parts.ts'
import { type LogLine, shorten } from './read-log.ts'

const maxLines = 5
const complaint =
  /error|fail|cannot|can't|could ?n[o']t|unable|denied|refused|invalid|no such|not (?:found|exist)|timed? ?out|fatal|produced output|\bkvm: |^E: /i
const summary =
  /^(?:job errors$|Failed at |Backup job finished|aborting |migration (?:aborted$|problems|finished)|notified via)/

function select(lines: readonly LogLine[]): LogLine[] {
  const said = lines.filter(({ text, isWarning }) => !isWarning && !summary.test(text))
  const complaints = said.filter(({ raw }) => complaint.test(shorten(raw)))
  // A program prints its reason, in any words, just before PVE reports its exit code.
  const isBare = complaints.every(({ text }) => /exit(?:ed with)? code \d+$/.test(text))
  if (!isBare) return complaints
  const end = complaints[0] ? said.indexOf(complaints[0]) + 1 : said.length
  return said.length > 0 ? said.slice(0, end).slice(-3) : lines.slice(-1)
}

/** Up to five lines that say most about a failure, in the order of the log: its first errors and its last. */
export function keyLines(failure: Failure, vmid?: number): string[] {
  const byText = Map.groupBy(select(failedParts(failure, vmid).flat()), ({ text }) => text)
  const lines = [...new Set([...byText.values()].flatMap(([first]) => first?.raw ?? []))]
  return lines.length > maxLines ? [...lines.slice(0, maxLines - 2), ...lines.slice(-2)] : lines
}
