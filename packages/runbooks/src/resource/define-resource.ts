import type {
  ComparisonRow,
  GuestRow,
  NodeRow,
  ResourceRow,
  ResourceRows,
  RunCheck,
  RunSubject,
  StorageRow,
  TranslatableMessage,
} from '@steward/contracts'
import { toParams, type LocalizedText } from '@steward/messages'
import type * as z from 'zod'
import type { Permission } from '../define-runbook.ts'
import type { PveWrites } from '../generated/pve-writes.ts'
import { phrase, type ResourceNoun } from '../messages/phrases.ts'
import type { FailoverFacts, PveReader } from '../pve-reader.ts'
import { say, type Message, type RunMessageKey } from '../say.ts'
import type { Json } from '../text.ts'
import type { Entry, EntryChange, EntryPath, PveList } from './entries.ts'
import type { Review } from './review.ts'

export type JsonObject = { readonly [key: string]: Json }

/** One of PVE's editable lists (CONTRIBUTING.md, "An editable list"). `Context` is what its `read` returns. */
export type Resource<Context = unknown, Path extends EntryPath = EntryPath> = PveList<Path> & {
  /** Kebab case. Stored with versions and runs, so it never changes. */
  kind: string
  /** PVE's code for the calls. Read it for checks beyond their schema, which the simulator must make too. */
  source: string
  /** What an entry is called: a `noun.…` of `messages/en/phrases.ts`, as in the middle of a sentence. */
  noun: ResourceNoun
  /** The privilege for every change. `{id}` in `on` stands for the entry; without `on`, `permissions` has the paths. */
  privilege: { privilege: string; or?: string; on?: string; beforeReading?: true }
  /** Why its calls need no safety checks. Without this, they must be in `effects/calls/pve-calls.ts`. */
  noEffects?: string
  /** Yields the runbooks `KIND-create`, `KIND-edit` and `KIND-remove`. Others are built with `operations.ts`. */
  form?: {
    titles: { create: RunMessageKey; edit: RunMessageKey }
    id: z.ZodString
    /** By PVE's names, as the form for a new entry has them. */
    fields: { readonly [Key in keyof PveWrites[`PUT ${Path}` & keyof PveWrites]]?: z.ZodType }
  }
  /** Inputs by runbook ID that succeed in a scenario of the simulator. They become harness cases. */
  examples?: { scenario: string; inputs: Readonly<Record<string, JsonObject>> }
  list?: ListView
  /** What Put back may write, and whether it also adds and removes entries. By default the form's fields, and yes. */
  revert?: { keys: readonly string[]; addsAndRemoves: boolean }
  /** The kind of version that already contains the entries. The list then has no versions of its own. */
  versionedAs?: string
  /** Other lists whose entries or rows change with this one. */
  alsoChanges?: readonly string[]
  /** What its runs lock; by default the entry. */
  subject?(id: string): RunSubject
  /** Further readings for `checks` and `permissions`. They are stored with the run. */
  read?(id: string, pve: PveReader): Promise<Context>
  /** Apply to every change of an entry, also to Put back. */
  checks?(change: EntryChange, context: Context): RunCheck[]
  /** The effect of a change in words, for its plan. */
  compare?(change: EntryChange, context: Context): ComparisonRow[]
  permissions?(change: EntryChange, context: Context): Permission[]
  /** See `EntryStepOptions`. */
  editParameters?(change: EntryChange, context: Context): Readonly<Record<string, string>>
  /** For checks that need more data than a run should store. They are repeated before the write and the undo. */
  reviewer?: {
    review(change: EntryChange, pve: PveReader): Promise<Review>
    verify(this: void, confirmed: Review, pve: PveReader): Promise<TranslatableMessage | null>
  }
  /** The names of what uses an entry. While there are any, it is not removed, also not by an undo. */
  usedBy?(id: string, pve: PveReader): Promise<readonly string[]>
  /** Replaces the general check for an entry that does not exist. */
  missingCheck?(id: string): RunCheck
}

/** What the user may see of the last poll, and PVE's API. Equal calls for one list are sent once. */
export type ListContext = Pick<PveReader, 'get' | 'may' | 'now' | 'user'> & {
  guests: readonly GuestRow[]
  nodes: readonly NodeRow[]
  failover(): FailoverFacts
  storages: readonly StorageRow[]
  scope?: string | undefined
}

export type Headline = Pick<ResourceRows, 'headline' | 'lead' | 'action'>
type RowParts = Partial<Omit<ResourceRow, 'id'>>

/** How `ResourceList` and search show the entries. */
export type ListView = {
  /** The page and its tab (`routes/tabs.ts` in the web app). */
  page: `${'cluster' | 'backups'}/${string}`
  /** With this permission a user sees all entries, and their versions. */
  audit: Permission
  /** The list may have thousands of entries, so its page asks for a few and lets the server filter. */
  isPaged?: true
  /** The list is only read when it is opened. */
  isFolded?: true
  /** What the list is for, in one sentence. */
  purpose: RunMessageKey
  columns?: readonly [meaning: RunMessageKey, state?: RunMessageKey]
  /** Replaces "Add" with the noun. */
  addLabel?: RunMessageKey
  /** Answers the question of the tab whose first list this is. By default, the entries are counted. */
  headline?(rows: readonly ResourceRow[], context: ListContext): Headline | Promise<Headline>
  /** False hides the list, as does a call that this version of PVE lacks. */
  exists?(context: ListContext): boolean | Promise<boolean>
  /** The rules whose problems are shown above the list. */
  rules?: readonly string[]
  /** Why nothing can be added in this cluster. */
  whyUnavailable?(context: ListContext): TranslatableMessage | null
  /** By default, a row has the ID as its name, the comment as its note, and Edit and Remove. */
  describe(entry: Entry, context: ListContext): RowParts | Promise<RowParts>
}

export const defineResource = <Path extends EntryPath, Context = unknown>(
  resource: Resource<Context, Path>,
): Resource<Context> => resource

export const subjectOfEntry = (resource: Resource, id: string): RunSubject =>
  resource.subject?.(id) ?? { kind: 'cluster', id: `${resource.kind} ${id}` }

export const revertRulesOf = ({ revert, form }: Resource): NonNullable<Resource['revert']> =>
  revert ?? { keys: Object.keys(form?.fields ?? {}), addsAndRemoves: form !== undefined }

/** A shared message that names the kind of entry. */
export const sayAbout = <Key extends RunMessageKey>(resource: Resource, key: Key, id: string): Message<Key> =>
  say(key, { id, ...toParams('noun', nounOf(resource)) })

export const nounOf = ({ noun }: Pick<Resource, 'noun'>, count = 1): LocalizedText => phrase(`noun.${noun}`, { count })
