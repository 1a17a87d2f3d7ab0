import { lastWords, oneOf, readFrame } from './frame.ts'
import { parsePlan } from './parse-plan.ts'
import { parseNeedsReboot, parseOutdated } from './parse-reboot.ts'
import type { InstallState } from '../../reader/guest-reports.ts'

const maxLogBytes = 16 * 1024

function lastBytes(text: string, maxBytes: number): string {
  const characters = Array.from(text)
  let bytes = 0
  const cut = characters.findLastIndex((character) => {
    const code = character.codePointAt(0) ?? 0
    bytes += code < 0x80 ? 1 : code < 0x800 ? 2 : code < 0x10000 ? 3 : 4
    return bytes > maxBytes
  })
  return characters.slice(cut + 1).join('')
}

/** Reads the output of the verbs `start` and `state`; null if it is no whole report. */
export function parseInstallState(output: string): InstallState | null {
  const frame = readFrame(output, 'state')
  const state = oneOf(['none', 'running', 'succeeded', 'failed', 'changed', 'locked', 'cut-off'], frame?.fact('state'))
  if (!frame || !state) return null
  const outdated = parseOutdated(frame)
  return {
    state,
    ...(outdated.length > 0 && { outdated }),
    remaining: parsePlan(frame)?.packages.length ?? null,
    needsReboot: parseNeedsReboot(frame),
    log: lastBytes(lastWords(frame.section('log') ?? [], maxLogBytes), maxLogBytes),
  }
}
