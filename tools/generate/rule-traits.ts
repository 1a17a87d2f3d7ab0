/** What the web app needs to know about each rule without loading it. */
export async function ruleTraitsModule(): Promise<string> {
  // Imported now, because the list of rules has just been written.
  const { rules } = await import('@steward/diagnostics')
  const entries = rules.flatMap(({ id, traits }) => (traits ? `  '${id}': ${JSON.stringify(traits)},` : []))
  return `// Written by \`pnpm generate\` from the \`traits\` of the rules.
import type { RuleTraits } from '../rule-trait-types.ts'

export const ruleTraits: Readonly<Record<string, RuleTraits>> = {
${entries.join('\n')}
}
`
}
