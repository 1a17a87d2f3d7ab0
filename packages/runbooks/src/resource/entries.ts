import { inOneSpelling, storableSettingsOf, type StoredSettings } from '@steward/pve-format'
import type { ReadPath } from '@steward/pve-format/api'
import type { PveAct } from '../acts.ts'
import type { PveReader } from '../pve-reader.ts'
import type { PveWrite } from '../pve-write.ts'
import type { ActText } from '../text.ts'

type PathsOf<Method extends string, Call = PveWrite> = Call extends `${Method} ${infer Path}` ? Path : never
export type EntryPath = PathsOf<'PUT'> | PathsOf<'DELETE'>

/** Where PVE keeps a list, and how it spells the entries. */
export type PveList<Path extends EntryPath = EntryPath> = {
  /** GET lists the entries, and POST adds one. */
  path: ReadPath
  /** PUT edits an entry, and DELETE removes it. If the path has no place for the ID, that is sent as a parameter. */
  entryPath: Path
  idKey: string
  /** Replaces the GET of `path`. Each row needs `idKey`. It may leave out rows that `wanted` does not ask for. */
  readRows?(pve: Reader, wanted: Wanted): Promise<readonly Row[]>
  /** The calls that change the list, if they are not POST on `path` with PUT and DELETE on `entryPath`. */
  calls?: readonly PveWrite[]
  /** Builds one of these `calls`. `parameters` are the settings that change. */
  actOf?(change: EntryChange, parameters: Readonly<Record<string, ActText>>): PveAct
  /** PVE's values for settings that are not set. */
  defaults?: StoredSettings
  /** Keys that PVE lists with an entry, but that are not settings. */
  computed?: readonly string[]
  /** The GET call whose reply has the `digest` that PUT accepts. */
  digestFrom?: 'list' | 'entry'
  /** PUT has no `delete` for settings, so one is cleared by its default or an empty value. */
  clearsWithEmpty?: true
  /** Adapts a POST or PUT to the quirks of this list. null deletes a setting. */
  adaptCall?(values: SettingEdits, change: EntryChange): { values: SettingEdits; lists?: string[]; asRoot?: boolean }
}

export type Entry = { id: string; settings: StoredSettings }
/** null: the entry does not exist, so the change adds or removes it. */
export type EntryChange = { id: string; from: StoredSettings | null; to: StoredSettings | null }
/** New values by PVE's keys; null removes a setting, and undefined keeps it. */
export type SettingEdits = Readonly<Record<string, string | null | undefined>>

type Row = Readonly<Record<string, unknown>>
type Reader = Pick<PveReader, 'get'>
/** `scope` selects one of several lists of a kind, such as the firewall rules of one guest. */
type Wanted = { id?: string; scope?: string | undefined }

const getRows = async (pve: Reader, path: string, args = {}): Promise<Row[]> =>
  // oxlint-disable-next-line typescript/no-unsafe-type-assertion -- paths are checked where the list is defined
  [await pve.get(path as '/storage', args)].flat()

/** PVE's order changes with every call, and a plan must not. */
const withSortedKeys = (row: Row): Row =>
  Object.fromEntries(Object.entries(row).toSorted(([a], [b]) => (a < b ? -1 : 1)))

export async function readEntries(list: PveList, pve: Reader, wanted: Wanted = {}): Promise<Entry[]> {
  const { path, idKey, computed = [] } = list
  const omitted = new RegExp(`^(${[idKey, 'digest', ...computed].join('|')})$`)
  return (await (list.readRows?.(pve, wanted) ?? getRows(pve, path))).map((row) => ({
    id: String(row[idKey]),
    settings: storableSettingsOf(withSortedKeys(row), omitted),
  }))
}

export const readEntry = async (list: PveList, id: string, pve: Reader): Promise<StoredSettings | null> =>
  (await readEntries(list, pve, { id })).find((entry) => entry.id === id)?.settings ?? null

export async function readDigest(list: PveList, id: string, pve: Reader): Promise<string | null> {
  if (!list.digestFrom) return null
  const listed = (await getRows(pve, list.path)).filter((row) => row[list.idKey] === id)
  const [row] =
    list.digestFrom === 'entry' && listed.length > 0 ? await getRows(pve, list.entryPath, { [list.idKey]: id }) : listed
  return typeof row?.['digest'] === 'string' ? row['digest'] : null
}

export const withEdits = (settings: StoredSettings | null, edits: SettingEdits): StoredSettings =>
  Object.fromEntries(
    Object.entries({ ...settings, ...edits }).flatMap(([key, value = settings?.[key]]) =>
      typeof value === 'string' ? [[key, value]] : [],
    ),
  )

/** The settings that differ, apart from spelling and defaults. */
export function changedKeys({ defaults }: PveList, { from, to }: Omit<EntryChange, 'id'>): string[] {
  const valueIn = (settings: StoredSettings | null, key: string) =>
    settings && inOneSpelling(key, settings[key] ?? defaults?.[key] ?? '')
  const keys = Object.keys({ ...from, ...to }).filter((key) => valueIn(from, key) !== valueIn(to, key))
  // Stored settings may be in any order, and a scheduled change compares its calls.
  return from ? keys.toSorted() : keys
}
