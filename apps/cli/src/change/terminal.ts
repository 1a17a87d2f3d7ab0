import { createInterface } from 'node:readline'
import { toPrintableText } from '@steward/bff/printable-text'
import { exitStatus } from './exit-status.ts'

export type Terminal = {
  isInteractive: boolean
  /** What to print if the user interrupts the command now. */
  interruptNote: string
  print(...lines: string[]): void
  warn(...lines: string[]): void
  ask(question: string): Promise<string>
}

/** Names, notes and PVE's messages may contain escape sequences, or line breaks that would fake a line of a plan. */
export const printableLine = (line: string): string => `${/^ */.exec(line)?.[0]}${toPrintableText(line, Infinity)}`

export function openTerminal(interruptNote: string): Terminal {
  const terminal: Terminal = {
    // A user must see the plan to confirm it.
    isInteractive: process.stdin.isTTY && process.stdout.isTTY,
    interruptNote,
    print: (...lines) => lines.forEach((line) => console.log(printableLine(line))),
    warn: (...lines) => lines.forEach((line) => console.error(printableLine(line))),
    async ask(question) {
      process.stdout.write(`${printableLine(question)} `)
      const lines = createInterface({ input: process.stdin, terminal: false })
      const answer = await lines[Symbol.asyncIterator]().next()
      lines.close()
      return answer.done ? '' : answer.value.trim()
    },
  }
  process.once('SIGINT', () => {
    terminal.warn('', terminal.interruptNote)
    process.exit(exitStatus.interrupted)
  })
  return terminal
}
