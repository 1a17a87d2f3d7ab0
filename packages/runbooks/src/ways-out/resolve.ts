import type { RunCheck, RunSubject } from '@steward/contracts'
import { getOwnProperty } from '@steward/pve-format'
import * as z from 'zod'
import type { Runbook } from '../define-runbook.ts'
import { anyField, type Blocked, type Offers } from './builders.ts'
import { waysOut } from './table.ts'
import { sshAccess } from './tables/ssh-access.ts'

const table: Readonly<Record<string, Offers>> = { ...waysOut, ...sshAccess }
const Values = z.record(z.string(), z.unknown()).catch({})

type Planned = { checks: readonly (RunCheck & { group?: string })[]; input: unknown; subject: RunSubject }

/** Gives each block its ways out, and each warning that asks for them with a `group` or `instead`. */
export function withWaysOut(
  book: Pick<Runbook, 'form'> & { id: string; input: z.ZodType },
  { checks, subject, input: given }: Planned,
): RunCheck[] {
  return checks.map(({ group, ...check }) => {
    const offers = getOwnProperty(table, check.says.key) ?? getOwnProperty(table, group ?? '')
    const isWanted =
      check.level === 'block' ||
      check.instead ||
      check.says.key in sshAccess ||
      (group !== undefined && !check.overridden)
    if (!offers || check.waysOut || !isWanted) return check
    const input = Values.parse(given)
    const params = check.says.params ?? {}
    const vmid = /^(\d+)\//.exec(check.id)?.[1] ?? input['vmid']
    const node = params['node'] ?? params['target'] ?? input['node'] ?? (subject.kind === 'node' ? subject.id : null)
    const blocked: Blocked = {
      runbook: book.id,
      input,
      fields: Object.keys(book.input instanceof z.ZodObject ? book.input.shape : input),
      hasForm: book.form !== undefined,
      params,
      vmid: Number(vmid) || null,
      node: typeof node === 'string' && node !== '' ? node : null,
      instead: check.instead,
    }
    const found = new Map(offers.flatMap((offer) => offer(blocked) ?? []).map((way) => [JSON.stringify(way), way]))
    // Only named fields were offered, and this runbook has the value elsewhere, such as in a document.
    if (found.size === 0) return { ...check, waysOut: [anyField(blocked)] }
    const helpful = [...found.values()].filter(({ kind }) => kind !== 'none')
    return { ...check, waysOut: helpful.length > 0 ? helpful : [...found.values()] }
  })
}

const noRunbook = { id: '', input: z.unknown() }

/** For the checks of a request that no runbook plans, such as a schedule. */
export const withGeneralWaysOut = (checks: readonly RunCheck[]): RunCheck[] =>
  withWaysOut(noRunbook, { checks, input: {}, subject: { kind: 'bulk', id: '' } })
