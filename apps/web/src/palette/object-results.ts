import type { GuestRow, NodeRow, StorageRow, Symptom } from '@steward/contracts'
import {
  type Action,
  type ActionContext,
  guestActions,
  guestActionDefinitions,
  nodeActions,
  storageActions,
} from '../actions/index.ts'
import { linkHostOf } from '../addresses/index.ts'
import { mergeSharedStorages } from '../cluster/index.ts'
import { guestSettings } from '../guest-config/index.ts'
import type { T } from '../messages/index.ts'
import { guestTabs, paths, tabsOfNode, tabsOfStorage } from '../routes/index.ts'
import { cleanText, sanitizeInlineName, type PageTab } from '../ui/index.ts'
import { pveResultsOf } from './pve-results.ts'
import type { SearchResult, SearchSource, ObjectResult } from './result.ts'
import { synonymsOf } from './synonyms.ts'
import { nodeSettingResults } from './setting-results.ts'

type Lists = { actions: (context: ActionContext) => Action[]; tabs: (t: T) => PageTab[]; links?: () => SearchResult[] }

function moreOf(
  { key, kind, name, about, also: [id = name] }: SearchResult,
  { actions, tabs, links }: Lists,
  source: SearchSource,
): ReturnType<NonNullable<ObjectResult['more']>> {
  const { context, other } = source
  const { t } = context
  const plain = cleanText(name, 63).plain
  const otherLabels = new Map(actions({ ...context, t: other }).map((action) => [action.id, action.label]))
  const otherTabs = tabs(other)
  return [
    ...actions(context).flatMap(({ id: verb, label, icon, off, target }) => {
      const also = [label, otherLabels.get(verb) ?? '', id, ...synonymsOf(verb)]
      // The last choice is the form with all options.
      const choices = 'choices' in target && off === null ? target.choices.slice(0, -1) : []
      const last = 'choices' in target ? (target.choices.at(-1)?.target ?? target) : target
      return [{ label, target: last }, ...choices].map((choice, index) => ({
        key: `${key} ${verb} ${index}`,
        verb: index === 0 ? verb : '',
        kind: 'action' as const,
        name: t('actions:withReason', { what: choice.label, reason: plain }),
        subject: name,
        // Each node has its own storage of this name.
        ...(kind === 'storage' && about !== undefined && { about }),
        also,
        icon,
        off,
        // A search result is easily mistaken, so even a harmless action shows its plan.
        ...('start' in choice.target || 'confirm' in choice.target
          ? {
              target: { confirm: 'start' in choice.target ? choice.target.start : choice.target.confirm },
              note: t('palette:opensPlan'),
            }
          : { target: choice.target }),
      }))
    }),
    ...(links?.() ?? []).map((result) => ({ ...result, verb: '' })),
    ...tabs(t).flatMap(({ key: tab, label, link }, index) =>
      tab === 'summary'
        ? []
        : [
            {
              key: `${key} tab ${tab}`,
              verb: `tab ${tab}`,
              kind: 'page' as const,
              name: `${plain} › ${label}`,
              subject: name,
              also: [label, otherTabs[index]?.label ?? '', id, ...synonymsOf(tab)],
              icon: 'paper' as const,
              target: { link },
            },
          ],
    ),
  ]
}

const symptoms: readonly Symptom[] = ['stuck', 'boot', 'network', 'page', 'slow', 'attachment']

/** The tabs, settings and symptoms of a guest. Without a guest: those of all kinds. */
function pagesOfGuest(t: T, cluster: string, guest?: GuestRow): PageTab[] {
  const id = guest?.id ?? ''
  const settings = guestSettings.filter(({ kinds }) => !guest || kinds.includes(guest.kind))
  return [
    ...guestTabs.map((key) => ({ key, label: t(`shell:tab-${key}`), link: paths.guest(cluster, id, key) })),
    ...settings.map(({ id: key, tab, label }) => ({
      key,
      label: label(t),
      link:
        key === 'add-device' ? paths.attach(cluster, id) : { ...paths.guest(cluster, id, tab), search: { edit: key } },
    })),
    ...(guest?.template ? [] : symptoms).map((symptom) => ({
      key: `symptom-${symptom}`,
      label: t('actions:withReason', { what: t('actions:diagnose'), reason: t(`diagnose:symptom-${symptom}`) }),
      link: { ...paths.diagnose(cluster, id), search: { symptom } },
    })),
  ]
}

export function guestResult(t: T, cluster: string, guest: GuestRow): SearchResult {
  const { id, name, node, tags, kind, address, addresses } = guest
  return {
    key: `guest ${cluster} ${id}`,
    kind: 'guest',
    name: name ?? id,
    also: [id, node, ...tags, ...addresses.map(({ text }) => text)],
    icon: kind === 'qemu' ? 'pc' : 'box',
    about: t('palette:guest', { kind: kind === 'qemu' ? 'VM' : 'CT', id, node }),
    note: address?.text ?? '',
    target: { link: paths.guest(cluster, id) },
  }
}

function webPageOf({ id, name, webPage }: GuestRow, { context: { t }, other }: SearchSource): SearchResult[] {
  if (webPage === null) return []
  const host = linkHostOf(webPage)
  return [
    {
      key: `web ${id}`,
      kind: 'guest',
      name: t('palette:openWeb', { host }),
      also: [name ?? id, host, t('palette:webOf', { name: '' }), other('palette:openWeb', { host: '' })],
      icon: 'web',
      note: t('palette:webOf', { name: sanitizeInlineName(name ?? id, 63) }),
      target: { url: webPage },
    },
  ]
}

export const nodeResult = (cluster: string, { name }: NodeRow): SearchResult => ({
  key: `node ${cluster} ${name}`,
  kind: 'node',
  name,
  also: [],
  icon: 'node',
  target: { link: paths.node(cluster, name) },
})

export function objectResultsOf(guests: readonly GuestRow[], source: SearchSource): ObjectResult[] {
  const { t, cluster, nodes, storages, hasOwnGuests } = source.context
  const thing = (result: SearchResult, lists: Lists): ObjectResult => ({
    ...result,
    more: () => moreOf(result, lists, source),
  })
  const ofGuests = guests.map((guest) =>
    thing(guestResult(t, cluster, guest), {
      actions: (context) => guestActions(guest, context),
      tabs: (say) => pagesOfGuest(say, cluster, guest),
    }),
  )
  const webPages = guests.flatMap((guest) => webPageOf(guest, source))
  if (hasOwnGuests) return [...ofGuests, ...webPages]
  const distinct = new Set(mergeSharedStorages(storages).map(({ storage, node }) => `${node}/${storage}`))
  const ofStorage = (row: StorageRow) =>
    thing(
      {
        key: `storage ${row.id}`,
        kind: 'storage',
        name: row.storage,
        also: [row.storage, row.node],
        icon: 'storage',
        ...(!row.shared && { about: t('palette:storage', { node: row.node }) }),
        target: { link: paths.storage(cluster, row.node, row.storage) },
      },
      { actions: (context) => storageActions(row, context), tabs: (say) => tabsOfStorage(say, cluster, row) },
    )
  return [
    ...ofGuests,
    ...webPages,
    ...nodes.map((node) =>
      thing(nodeResult(cluster, node), {
        actions: (context) => nodeActions(node, context),
        tabs: (say) => tabsOfNode(say, cluster, node.name),
        links: () => [
          ...nodeSettingResults(source, node.name),
          ...pveResultsOf(source, { kind: 'node', id: node.name, node: node.name, name: node.name }),
        ],
      }),
    ),
    ...storages.filter(({ storage, node }) => distinct.has(`${node}/${storage}`)).map(ofStorage),
  ]
}

/** The search results for guest actions and settings without a guest. Choosing one then asks for the guest. */
export function actionResultsOf(source: SearchSource): SearchResult[] {
  const { context, other } = source
  const { t, cluster, hasOwnGuests } = context
  const result = (
    verb: string,
    id: string,
    label: string,
    otherLabel: string,
  ): Omit<SearchResult, 'icon' | 'kind'> => ({
    key: `verb ${verb}`,
    name: t('palette:verb', { action: label }),
    also: [label, otherLabel, ...synonymsOf(id)],
    note: t('palette:chooseGuest'),
    target: { verb },
  })
  const otherPages = pagesOfGuest(other, cluster)
  return [
    ...guestActionDefinitions
      .filter(({ forOwners }) => forOwners ?? !hasOwnGuests)
      .map(({ id, icon }): SearchResult => ({
        ...result(id, id, t(`actions:${id}`), other(`actions:${id}`)),
        kind: 'action',
        icon,
      })),
    ...pagesOfGuest(t, cluster).flatMap(({ key, label }, index): SearchResult[] =>
      key === 'summary'
        ? []
        : [
            {
              ...result(`tab ${key}`, key, label, otherPages[index]?.label ?? ''),
              kind: 'action',
              icon: key.startsWith('symptom-') ? 'search' : 'pencil',
            },
          ],
    ),
  ]
}
