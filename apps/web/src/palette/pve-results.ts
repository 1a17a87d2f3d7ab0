import { pveTabSuffix } from '../actions/index.ts'
import type { SearchResult, SearchSource } from './result.ts'
import { synonymsOf } from './synonyms.ts'

/** What only PVE's own interface does, by the names of its tabs. */
const places = {
  root: {
    tabs: ['tfa', 'domains', 'sdn', 'ceph', 'acme', 'metricservers', 'resources'],
  },
  node: { tabs: ['ceph', 'zfs', 'lvmthin', 'certificates', 'support'] },
} as const

type Place = { kind: keyof typeof places; id: string; node: string; name: string }

function linkTo({ context: { t, pvePage } }: SearchSource, node: string, id: string, suffix = '') {
  const page = pvePage(node, id)
  const common = { kind: 'pve', icon: 'out', note: t('actions:open-pve') } as const
  return 'url' in page
    ? { ...common, target: { url: `${page.url}${suffix}` } }
    : { ...common, off: page.off, target: { choices: [] } }
}

/** Links into PVE for what Steward does not do with a node, or without a place, with the datacenter. */
export function pveResultsOf(source: SearchSource, place?: Place): SearchResult[] {
  const {
    context: { t, hasOwnGuests },
    other,
  } = source
  if (hasOwnGuests) return []
  const { tabs } = places[place?.kind ?? 'root']
  const id = place ? `${place.kind}/${place.id}` : 'root'
  return tabs.map((tab) => ({
    ...linkTo(source, place?.node ?? '', id, pveTabSuffix(place?.kind ?? 'root', tab)),
    key: `pve ${id} ${tab}`,
    name: t(`palette:pve-${tab}`),
    about: place?.name ?? t('palette:datacenter'),
    subject: place?.name ?? '',
    also: [other(`palette:pve-${tab}`), place?.id ?? '', ...synonymsOf(tab)],
  }))
}

/** The way on when nothing matches. */
export const pveFallbackOf = (source: SearchSource): SearchResult => ({
  ...linkTo(source, '', 'root'),
  key: 'pve',
  name: source.context.t('actions:open-pve'),
  note: source.context.t('palette:nothing'),
  also: [],
})
