import { propertiesOf, type RunbookId, type TranslatableMessage } from '@steward/contracts'
import * as z from 'zod'
import { say } from '../say.ts'
import { refinementError } from './form.ts'

type Values = Readonly<Record<string, unknown>>

/** Several fields of a request that are stored as one. */
type FieldGroup = {
  /** Validates the fields, and converts them to the stored value. */
  schema: z.ZodPipe<z.ZodObject>
  /** The fields that a stored value stands for. */
  split: (stored: unknown) => Values
}

/**
 * The API's names for fields, by the name under which they are stored. Runs, plan hashes, drafts and page addresses
 * contain the stored names, so schemas keep them, and requests are converted before they are validated.
 */
export type Aliases = Readonly<Record<string, string | FieldGroup>>

const fullCopy: FieldGroup = {
  schema: z
    .object({ copy: z.enum(['linked', 'full']), storage: z.string().nullable(), format: z.literal('qcow2') })
    .partial()
    .refine(
      ({ copy, storage, format }) => copy !== 'linked' || !(storage ?? format),
      refinementError(say('rule.linked-with-storage'), 'copy'),
    )
    .transform(({ copy, storage = null, format }) =>
      copy === 'full' || storage || format ? { storage, ...(format && { format }) } : undefined,
    ),
  split: (full) => ({ copy: 'full', ...propertiesOf(full) }),
}

const periods = ['last', 'hourly', 'daily', 'weekly', 'monthly', 'yearly'] as const

const jobRetention: FieldGroup = {
  schema: z
    .object({
      retention: z.enum(['own', 'storage']),
      ...Object.fromEntries(periods.map((period) => [`keep-${period}`, z.int().min(0).max(9999)])),
    })
    .partial()
    .refine(
      ({ retention, ...rules }) => retention !== 'storage' || Object.keys(rules).length === 0,
      refinementError(say('rule.storage-retention-with-rules'), 'retention'),
    )
    .transform(({ retention, ...rules }) => (retention === 'storage' ? null : rules)),
  split: (keep) => ({ retention: keep === null ? 'storage' : 'own', ...propertiesOf(keep) }),
}

export const snapshotRetentionAliases: Aliases = { keepCount: 'keep-last' }

const aliasesByRunbook: Readonly<Record<string, Aliases>> = {
  'backup-job-create': { guests: 'vmids', recent: 'keep-daily', weekly: 'keep-weekly', monthly: 'keep-monthly' },
  'backup-job-edit': { guests: 'vmids', keep: jobRetention },
  'backup-prune': { guests: 'vmids', ...Object.fromEntries(periods.map((period) => [period, `keep-${period}`])) },
  'cluster-update': { guests: 'runningGuests' },
  'guest-clone': { full: fullCopy },
  'guest-snapshot-rotate': snapshotRetentionAliases,
  'node-refill': { guests: 'vmids' },
  'node-update': { guests: 'runningGuests' },
  'nodes-and-guests-update': { guests: 'runningGuests' },
  'storage-edit': {
    keepLast: 'keep-last',
    keepHourly: 'keep-hourly',
    keepDaily: 'keep-daily',
    keepWeekly: 'keep-weekly',
    keepMonthly: 'keep-monthly',
    keepYearly: 'keep-yearly',
  },
} satisfies Partial<Record<RunbookId, Aliases>>

export const aliasesOf = (runbook: RunbookId): Aliases => aliasesByRunbook[runbook] ?? {}

/** The names under which the API documents a stored field. */
export function apiNamesOf(aliases: Aliases, stored: string): string[] {
  const alias = (Object.hasOwn(aliases, stored) ? aliases[stored] : undefined) ?? stored
  return typeof alias === 'string' ? [alias] : Object.keys(alias.schema.in.shape)
}

export type ResolvedInput = {
  /** The input with stored names only. */
  input: unknown
  /** The names that the client has used, by stored name, so that messages can use them too. */
  sentNames: ReadonlyMap<string, string>
  issues: z.core.$ZodIssue[]
}

/** Converts the API's names in an input to the stored ones. */
export function resolveAliases(aliases: Aliases, sent: unknown): ResolvedInput {
  const sentNames = new Map<string, string>()
  const issues: z.core.$ZodIssue[] = []
  if (typeof sent !== 'object' || sent === null || Array.isArray(sent)) return { input: sent, sentNames, issues }
  const fields = new Map<string, unknown>(Object.entries(sent))
  for (const [stored, alias] of Object.entries(aliases)) {
    const names = apiNamesOf(aliases, stored).filter((name) => fields.get(name) !== undefined)
    if (names.length === 0) continue
    const values = { ...splitStored(alias, fields.get(stored)) }
    if (typeof alias !== 'string' && !fitsGroup(alias, fields.get(stored)))
      issues.push(issueAt(stored, say('rule.wrong')))
    for (const name of names) {
      if (name in values && JSON.stringify(values[name]) !== JSON.stringify(fields.get(name)))
        issues.push(issueAt(name, say('rule.alias-conflict', { name, deprecated: stored })))
      values[name] = fields.get(name)
      fields.delete(name)
    }
    if (typeof alias === 'string') {
      fields.set(stored, values[alias])
      sentNames.set(stored, alias)
    } else {
      const { data, error } = alias.schema.safeParse(values)
      fields.set(stored, data)
      issues.push(...(error?.issues ?? []))
    }
  }
  return { input: Object.fromEntries([...fields].filter(([, value]) => value !== undefined)), sentNames, issues }
}

/** Merging would silently drop any part of a stored value that the group does not know. */
const fitsGroup = ({ schema }: FieldGroup, stored: unknown): boolean =>
  stored === undefined ||
  (typeof stored === 'object' && Object.keys(stored ?? {}).every((name) => name in schema.in.shape))

function splitStored(alias: Aliases[string], stored: unknown): Values {
  if (stored === undefined) return {}
  return typeof alias === 'string' ? { [alias]: stored } : alias.split(stored)
}

const issueAt = (name: string, says: TranslatableMessage): z.core.$ZodIssue => ({
  code: 'custom',
  path: [name],
  message: says.key,
  params: { says },
})
