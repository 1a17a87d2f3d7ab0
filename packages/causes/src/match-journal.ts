import { capturedValues } from './captured-values.ts'
import { catalogue } from './catalogue/index.ts'
import type { FoundCause } from './find-causes.ts'
import { shorten } from './log/read-log.ts'

const byProgram = Map.groupBy(
  catalogue.flatMap((definition) =>
    (definition.programs ?? []).flatMap((program) =>
      [definition.match].flat().map((pattern) => ({ program, pattern, definition })),
    ),
  ),
  ({ program }) => program,
)

/**
 * The cause that one message of the journal shows. No prefix is removed and the program must be the right one, so text
 * that is quoted inside another message does not match. The captured values are untrusted.
 */
export function matchJournalMessage(program: string, message: string): FoundCause | null {
  const text = shorten(message)
  for (const { pattern, definition } of byProgram.get(program) ?? []) {
    const match = pattern.exec(text)
    if (match) return { definition, context: { values: capturedValues(match) }, evidence: message }
  }
  return null
}
