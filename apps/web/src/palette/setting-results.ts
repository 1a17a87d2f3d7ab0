import { paths, tabsOfNode } from '../routes/index.ts'
import type { SearchResult, SearchSource } from './result.ts'
import { synonymsOf } from './synonyms.ts'

const nodeSettings = [
  ['servers', 'dns'],
  ['timezone', 'time'],
  ['hosts', 'hosts'],
] as const

/** The rows of a node's System tab. */
export function nodeSettingResults(
  { context: { t, cluster, hasOwnGuests }, other }: SearchSource,
  node: string,
): SearchResult[] {
  const link = tabsOfNode(t, cluster, node).find(({ key }) => key === 'system')?.link
  if (!link || hasOwnGuests) return []
  return nodeSettings.map(([key, word]) => ({
    key: `node ${node} ${key}`,
    kind: 'page',
    name: t(`system:${key}`),
    about: node,
    subject: node,
    icon: 'settings',
    also: [other(`system:${key}`), node, ...synonymsOf(word)],
    target: { link },
  }))
}

/** The sections of the datacenter options, which are also found by the settings in them. */
export const optionResults = ({ context: { t, cluster, hasOwnGuests }, other }: SearchSource): SearchResult[] =>
  (hasOwnGuests ? [] : (['general', 'newGuests', 'migration', 'bandwidth'] as const)).map((group) => ({
    key: `options ${group}`,
    kind: 'page',
    name: `${t('system:datacenter')} › ${t(`system:${group}`)}`,
    icon: 'settings',
    also: [other(`system:${group}`), ...[t, other].flatMap((say) => say(`system:${group}Words`).split(/, |、/))],
    target: { link: paths.cluster(cluster, 'options') },
  }))
