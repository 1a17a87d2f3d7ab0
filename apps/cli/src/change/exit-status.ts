/** Scripts rely on these numbers: see docs/guide/command-line.md. */
export const exitStatus = {
  done: 0,
  badInput: 1,
  blocked: 2,
  notConfirmed: 3,
  failed: 4,
  waiting: 5,
  noAccess: 6,
  interrupted: 130,
} as const
export type Outcome = keyof typeof exitStatus

/** Ends the command. Its lines tell the user what to do. */
export class CommandError extends Error {
  readonly outcome: Outcome
  readonly lines: readonly string[]

  constructor(outcome: Outcome, ...lines: string[]) {
    super(lines.join('\n'))
    this.outcome = outcome
    this.lines = lines
  }
}

/** The request may or may not have been carried out, and is worth repeating. */
export class NoResponse extends CommandError {}
