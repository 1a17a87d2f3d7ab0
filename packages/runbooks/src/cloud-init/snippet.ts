import type { RunCheck } from '@steward/contracts'
import { isFileBasedStorage, parseProperty, withOption } from '@steward/pve-format'
import { block, listChecks, inform, ok, warn, type Permission } from '../define-runbook.ts'
import { compareNames } from '../form/suggest.ts'
import type { PveReader, StorageNow } from '../pve-reader.ts'
import { say } from '../say.ts'
import type { Step } from '../step.ts'
import type { CustomSettings } from './fields.ts'
import { agentFile, buildSnippet, type BuiltSnippet } from './snippet-file.ts'

export type SnippetReadings = BuiltSnippet & {
  storage: string
  /** The storage's content types; null if it cannot hold the file now. */
  content: string[] | null
  /** The nodes on which the run writes the file. */
  writeOn: string[]
  /** The nodes that have the file after the run, and those that do not. */
  presentOn: string[]
  absentOn: string[]
}

type Candidate = Pick<StorageNow, 'storage' | 'kind' | 'shared' | 'content'>

/**
 * A guest needs its snippets at every start, so they belong on a storage that is as available as its disk. On CIFS
 * every file is often executable, which the dispatcher refuses.
 */
export function bestSnippetStorage(storages: readonly Candidate[], diskStorage: string | null): string | null {
  const isDiskShared = storages.some(({ storage, shared }) => storage === diskStorage && shared)
  const score = ({ storage, kind, shared, content }: Candidate) =>
    [
      kind !== 'cifs',
      shared === isDiskShared,
      content.includes('snippets'),
      storage === diskStorage,
      storage === 'local',
    ].reduce((sum, fits) => sum * 2 + Number(fits), 0)
  const fitting = storages.filter(({ kind }) => isFileBasedStorage(kind))
  return fitting.toSorted((a, b) => score(b) - score(a) || compareNames(a.storage, b.storage))[0]?.storage ?? null
}

export const snippetVolumes = (cicustom: string | undefined): string[] =>
  Object.values(parseProperty(cicustom ?? '').options)

/** PVE only lists snippets for users with Datastore.Allocate, so for others this is false. */
export async function hasSnippet(pve: PveReader, node: string, volid: string): Promise<boolean> {
  const [storage = ''] = volid.split(':')
  const row = (await pve.storage.on(node)).find((candidate) => candidate.storage === storage)
  if (!row?.active || !pve.may(`/storage/${storage}`, 'Datastore.Allocate')) return false
  return (await pve.storage.files({ node, storage, content: 'snippets' })).some((file) => file.volid === volid)
}

/** Builds the file for these settings, and finds out which nodes need it. null if they need no file. */
export async function readSnippet(
  settings: CustomSettings,
  { node, storage }: { node: string; storage: string },
  pve: PveReader,
): Promise<SnippetReadings | null> {
  const built = await buildSnippet(settings)
  const nowhere = { ...built, storage, content: null, writeOn: [], presentOn: [], absentOn: [] }
  if (!built.file) return built.problem && nowhere
  const storageOn = async (name: string) =>
    (await pve.storage.on(name)).find((row) => row.storage === storage && row.active)
  const own = await storageOn(node)
  const content = own && isFileBasedStorage(own.kind) ? await pve.storage.content(storage) : null
  if (!own || !content) return nowhere
  const volid = `${storage}:snippets/${built.file.name}`
  const isOn = async (name: string) => content.includes('snippets') && (await hasSnippet(pve, name, volid))
  const writeOn = (await isOn(node)) ? [] : [node]
  const others = (await pve.cluster.nodes())
    .filter(({ name }) => name !== node)
    .toSorted((a, b) => compareNames(a.name, b.name))
  const absentOn: string[] = []
  for (const { name, isMember } of others) {
    const isUsable = isMember && (await storageOn(name)) !== undefined
    if (own.shared ? isUsable || !isMember : isUsable && (await isOn(name))) continue
    if (settings.everyNode && isUsable) writeOn.push(name)
    else absentOn.push(name)
  }
  const presentOn = [node, ...others.flatMap(({ name, isMember }) => (isMember ? name : []))].filter(
    (name) => !absentOn.includes(name),
  )
  return { ...built, storage, content: content.toSorted(), writeOn, presentOn, absentOn }
}

/** Adds the file to a value of `cicustom`. */
export const withSnippet = (cicustom: string, snippet: SnippetReadings | null): string =>
  snippet?.file ? withOption(cicustom, snippet.file.part, `${snippet.storage}:snippets/${snippet.file.name}`) : cicustom

export function snippetChecks(snippet: SnippetReadings | null): RunCheck[] {
  if (snippet?.problem) return [block('snippet', snippet.problem, 'input')]
  if (!snippet?.file) return []
  const { file, storage, content, warnings, presentOn, absentOn } = snippet
  if (content === null) return [block('snippet', say('snippet.no-storage', { storage }))]
  const place = { storage, nodes: presentOn.join(', ') }
  const effect = file.part === 'user' ? warn('snippet', say('snippet.replaces')) : ok('snippet', say('snippet.adds'))
  return listChecks(
    file.name !== agentFile.name && effect,
    // A change that was scheduled before its commands were searched for secrets must still start.
    warnings.map((says) => ({
      ...warn(says.key, says),
      ...(says.key === 'snippet.secret' && { advisory: true as const }),
    })),
    absentOn.length === 0
      ? inform('snippet-nodes', say('snippet.on-all', place))
      : warn('snippet-nodes', say('snippet.on-some', { ...place, others: absentOn.join(', ') })),
  )
}

/** PVE's API cannot write snippets, so they are written through the node's shell. */
export function writeSnippetSteps(snippet: SnippetReadings | null): Step[] {
  if (!snippet?.file) return []
  const { storage, writeOn } = snippet
  const { name: file, content } = snippet.file
  const isAgent = file === agentFile.name
  return writeOn.map((node, index) => {
    const isThere = (pve: PveReader) => hasSnippet(pve, node, `${storage}:snippets/${file}`)
    return {
      id: index === 0 ? 'agent-snippet' : `snippet-${node}`,
      title:
        isAgent && index === 0 ? say('template.agent-write', { storage }) : say('snippet.write', { storage, node }),
      act: {
        kind: 'shell',
        node,
        command: { name: 'snippet-write', storage, file, digest: 'none', content },
        manualNotice: say(isAgent ? 'snippet.agent-manual' : 'snippet.manual', { node }),
      },
      isAlreadyDone: isThere,
      verify: async (pve) => ((await isThere(pve)) ? null : say('template.agent-missing', { file, storage })),
      undo: 'nothing-to-undo',
    }
  })
}

export const snippetPermissions = (snippet: SnippetReadings | null): Permission[] =>
  snippet?.content
    ? [
        {
          path: snippet.content.includes('snippets') ? `/storage/${snippet.storage}` : '/storage',
          privilege: 'Datastore.Allocate',
        },
      ]
    : []
