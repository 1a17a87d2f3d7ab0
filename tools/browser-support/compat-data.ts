import { createRequire } from 'node:module'
import type { CompatData, Identifier, SimpleSupportStatement } from '@mdn/browser-compat-data'

/** MDN's tables of which browser supports what. An import would make the type checker read all 20 MB. */
export const compatData: CompatData = createRequire(import.meta.url)('@mdn/browser-compat-data')

export type Browsers = Readonly<Record<'safari' | 'ios' | 'chrome' | 'firefox', string>>

/** The feature at a path such as `api.AbortSignal.any_static`, if MDN has it. */
export function featureAt(root: Identifier | undefined, ...path: string[]): Identifier | undefined {
  return path.reduce((parent, key) => (parent && Object.hasOwn(parent, key) ? parent[key] : undefined), root)
}

export const childrenOf = (feature: Identifier | undefined): [string, Identifier][] =>
  Object.keys(feature ?? {}).flatMap((name): [string, Identifier][] => {
    const child = featureAt(feature, name)
    return child && name !== '__compat' ? [[name, child]] : []
  })

const versionOrder = new Intl.Collator('en', { numeric: true })

const isReached = (version: string | false | undefined, oldest: string): boolean =>
  typeof version === 'string' && versionOrder.compare(version.replace('≤', ''), oldest) <= 0

/** Whether one of the browsers lacks a feature. `hasVariant`: whether the code also uses its prefixed or former name. */
export function isMissing(
  feature: Identifier | undefined,
  { safari, ios, chrome, firefox }: Browsers,
  hasVariant: (statement: SimpleSupportStatement) => boolean = () => false,
): boolean {
  const support = feature?.__compat?.support
  if (!support) return false
  const versions = [
    [support.safari, safari],
    [support.safari_ios, ios],
    [support.chrome, chrome],
    [support.firefox, firefox],
  ] as const
  const applies = (statement: SimpleSupportStatement, version: string) =>
    !statement.flags &&
    (!(statement.prefix ?? statement.alternative_name) || hasVariant(statement)) &&
    isReached(statement.version_added, version) &&
    !isReached(statement.version_removed, version)
  return versions.some(
    ([statements = [], version]) => ![statements].flat().some((statement) => applies(statement, version)),
  )
}
