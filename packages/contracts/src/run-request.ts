import type { RunbookInputs } from './generated/runbooks.ts'

export type RunbookId = keyof RunbookInputs
export type InputOf<Id extends RunbookId> = RunbookInputs[Id]

/** A table in which features register what they add to general code. */
export type ByRunbook<Entry> = { readonly [Id in RunbookId]?: Entry }

/** A runbook with an input that matches it. */
export type RunRequest = { [Id in RunbookId]: { runbook: Id; input: InputOf<Id> } }[RunbookId]

/** For a request that comes from a URL, a form or a stored run. The server validates it before it plans anything. */
export const uncheckedRequest = ({ runbook, input }: { runbook: string; input: unknown }): RunRequest =>
  // oxlint-disable-next-line typescript/no-unsafe-type-assertion -- validated by the runbook's schema on the server
  ({ runbook, input }) as RunRequest
