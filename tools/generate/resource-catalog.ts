import { nounOf, resources, revertRulesOf } from '@steward/runbooks'

/** What the web app needs to know about each editable list without loading the runbooks. */
export function resourceCatalog(): string {
  const kindsOf = (some: typeof resources) => JSON.stringify(some.map(({ kind }) => kind))
  const entries = resources.map((resource) => {
    const { kind, idKey, list, versionedAs } = resource
    const summary = {
      idKey,
      noun: { one: nounOf(resource), other: nounOf(resource, 2) },
      list: list
        ? { page: list.page, audit: list.audit, isPaged: list.isPaged ?? false, isFolded: list.isFolded ?? false }
        : null,
      hasVersions: (versionedAs ?? kind) === kind,
      revert: revertRulesOf(resource),
    }
    return `  '${kind}': ${JSON.stringify(summary)},`
  })
  return `// Written by \`pnpm generate\` from packages/runbooks/src/lists/resources.ts.
export const resourceKinds = ${kindsOf(resources)} as const
export const resourceCatalog = {
${entries.join('\n')}
}
`
}
