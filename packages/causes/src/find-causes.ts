import { catalogue } from './catalogue/index.ts'
import type { Context, Knowledge } from './context.ts'
import type { CauseDefinition, Failure } from './define-cause.ts'

export type FoundCause = { definition: CauseDefinition; context: Context; evidence: string }

const rankOf = ({ definition: { rank } }: FoundCause): number => [undefined, 'symptom', 'inconclusive'].indexOf(rank)
const linesOf = ({ log, status }: Failure): string[] => [...log, ...(status ? [status] : [])]

/** The causes of a failure, the likeliest first. */
export function findCauses(failure: Failure, known: Knowledge = {}): FoundCause[] {
  const found = new Map<string, FoundCause>()
  for (const evidence of linesOf(failure))
    for (const definition of catalogue) {
      const context = found.has(definition.id) ? null : matchLine(definition, evidence, known)
      if (context) found.set(definition.id, { definition, context, evidence })
    }
  const overridden = new Set([...found.values()].flatMap(({ definition }) => definition.overrides ?? []))
  return [...found.values()]
    .filter(({ definition }) => !overridden.has(definition.id))
    .toSorted((a, b) => rankOf(a) - rankOf(b))
}

function matchLine(definition: CauseDefinition, line: string, known: Knowledge): Context | null {
  const match = [definition.match]
    .flat()
    .map((pattern) => pattern.exec(line))
    .find(Boolean)
  if (!match) return null
  const values = { ...match.groups }
  const more = definition.refine ? definition.refine({ ...known, values }) : {}
  return more && { ...known, values: { ...values, ...more } }
}

/** Up to five lines that say most about a failure, in the order of the log. */
export const tellingLines = (failure: Failure): string[] =>
  [...new Set(linesOf(failure).filter((line) => /error|fail|cannot|can't|unable/i.test(line)))].slice(-5)
