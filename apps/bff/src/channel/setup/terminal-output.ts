import { stripVTControlCharacters } from 'node:util'
import type { SshSetupAction } from '@steward/contracts'
import { sanitizeText } from '@steward/pve-client'
import { scriptOutput } from '../install.ts'

/** What the install script has printed for one node. */
export type NodeReport = {
  isDone: boolean
  /** False only if the checksum or the connection has failed. An interrupted script prints nothing. */
  mayHaveRun: boolean
  /** null unless exactly one was printed. */
  hostKey: string | null
  ports: number[]
  /** Its last other lines. */
  message: string
}

export type TerminalOutput = {
  add(data: Buffer): void
  hasStarted(): boolean
  reportOf(node: string, action: SshSetupAction): NodeReport
}

const maxLines = 5000
const maxLineLength = 1000
const maxPorts = 4

/** Reads the terminal of a set-up. Only what follows the command's request for the script counts. */
export function createTerminalOutput(onStart: () => void): TerminalOutput {
  let lines: string[] | null = null
  let unfinished = ''
  return {
    add(data) {
      const parts = `${unfinished}${data.toString('latin1')}`
        .split(/[\r\n]/)
        .map((part) => part.slice(0, maxLineLength))
      unfinished = parts.pop() ?? ''
      for (const line of parts.map(stripVTControlCharacters)) {
        if (lines === null && line === scriptOutput.receiving) {
          lines = []
          onStart()
        } else if (lines && line !== '' && lines.length < maxLines) lines.push(line)
      }
    },
    hasStarted: () => lines !== null,
    reportOf: (node, action) => parseReport(lines ?? [], node, action),
  }
}

const valuesAfter = (prefix: string, lines: readonly string[]): string[] => [
  ...new Set(lines.flatMap((line) => (line.startsWith(prefix) ? line.slice(prefix.length) : []))),
]

function parseReport(all: readonly string[], node: string, action: SshSetupAction): NodeReport {
  const own = valuesAfter(`${node}: `, all)
  const keys = valuesAfter(scriptOutput.hostKey, own).filter((key) => /^SHA256:[A-Za-z0-9+/]{43}$/.test(key))
  const ports = valuesAfter(scriptOutput.port, own).map(Number)
  // Without a line of its own, the command has stopped earlier, for example at the checksum.
  const other = own.length > 0 ? own.filter((line) => !line.startsWith(scriptOutput.port)).slice(-3) : all.slice(-1)
  return {
    isDone: own.includes(scriptOutput[action]),
    mayHaveRun: !all.includes(scriptOutput.wrongChecksum) && !own.some((line) => line.startsWith('ssh: connect to ')),
    // Other users of the node can write to root's terminal, but cannot keep the true key from appearing too.
    hostKey: keys.length === 1 ? (keys[0] ?? null) : null,
    ports: ports.filter((port) => Number.isInteger(port) && port > 0 && port < 65_536).slice(0, maxPorts),
    message: sanitizeText(other.join(' '), 400),
  }
}
