import type { RunCheck, TranslatableMessage } from '@steward/contracts'
import pMap from 'p-map'
import { block, warn } from '../define-runbook.ts'
import type { PveReader } from '../pve-reader.ts'
import { PveUnreachable, ReadRefused } from '../reader/errors.ts'
import { say } from '../say.ts'

/** This many guests are read at the same time; each needs several requests. */
const atOnce = 5

/** A check, as it is stored with a run. */
export type StoredCheck = Omit<RunCheck, 'level' | 'command' | 'instead' | 'waysOut'>
/** A guest that the change leaves out, with the checks that are the reason. */
export type SkippedGuest = { vmid: number; reasons: readonly StoredCheck[] }
export type CheckedGuest<Found> = SkippedGuest & { found: Found | null }

/** Reads each guest, and keeps the checks that prevent its change. `found`: null if the guest cannot be read. */
export async function checkEachGuest<Found>(
  vmids: readonly number[],
  pve: PveReader,
  judge: (vmid: number) => Promise<{ found: Found; checks: readonly RunCheck[] }>,
): Promise<CheckedGuest<Found>[]> {
  let offline: Promise<Map<number, string>> | undefined
  async function whyUnread(vmid: number, error: unknown): Promise<StoredCheck> {
    if (error instanceof ReadRefused) return { id: 'exists', says: say('check.guest-missing') }
    // A node that is off must not hold up the guests of the others.
    const node = error instanceof PveUnreachable ? (await (offline ??= guestsOffline(pve))).get(vmid) : undefined
    if (node === undefined) throw error
    return { id: 'node', says: say('template.node-offline', { node }) }
  }
  const judgeOne = (vmid: number): Promise<CheckedGuest<Found>> =>
    judge(vmid)
      .then(({ found, checks }) => ({ vmid, found, reasons: storedChecksOfLevel(checks, 'block') }))
      .catch(async (error: unknown) => ({ vmid, found: null, reasons: [await whyUnread(vmid, error)] }))
  return pMap(new Set(vmids), judgeOne, { concurrency: atOnce })
}

/** The node of each guest whose node is not online. */
async function guestsOffline(pve: PveReader): Promise<Map<number, string>> {
  const away = (await pve.cluster.nodes()).filter(({ isMember }) => !isMember)
  const guests = await Promise.all(away.map(({ name }) => pve.node.configuredGuests(name)))
  return new Map(guests.flat().map(({ vmid, node }) => [vmid, node]))
}

const isOverridable = ({ reasons }: SkippedGuest): boolean =>
  reasons.every(({ overrideKey }) => overrideKey !== undefined)

/**
 * The guests that are left out, with one reason each: the first explains most of the others, as for a template. An
 * override needs all of them.
 */
export const skippedGuestsOf = (judged: readonly CheckedGuest<unknown>[]): SkippedGuest[] =>
  judged
    .filter(({ reasons }) => reasons.length > 0)
    .map(({ vmid, reasons }) => {
      const fixed = reasons.find(({ overrideKey }) => overrideKey === undefined)
      return { vmid, reasons: fixed ? [fixed] : reasons }
    })

export const storedChecksOfLevel = (checks: readonly RunCheck[], wanted: RunCheck['level']): StoredCheck[] =>
  checks.flatMap(({ level, command: _command, instead: _instead, waysOut: _waysOut, ...remark }) =>
    level === wanted ? [remark] : [],
  )

/** Prefixes the ids of warnings with the guest's VMID, from which the plan names it. */
export const guestWarnings = (vmid: number, all: readonly StoredCheck[]): RunCheck[] =>
  all.map((remark) => ({ ...remark, ...warn(`${vmid}/${remark.id}`, remark.says) }))

export const skippedGuestChecks = (leftOut: readonly SkippedGuest[]): RunCheck[] =>
  leftOut.flatMap(({ vmid, reasons }) => guestWarnings(vmid, reasons))

/** The checks of a change that leaves out every guest. If an override would let some take part, their reasons block. */
export function allSkippedChecks(leftOut: readonly SkippedGuest[], says: TranslatableMessage): RunCheck[] {
  const overridable = leftOut.filter(isOverridable)
  if (overridable.length === 0) return [block('able', says, 'other-guests'), ...skippedGuestChecks(leftOut)]
  return [
    ...skippedGuestChecks(overridable).map((check) => ({ ...check, ...block(check.id, check.says, 'other-guests') })),
    ...skippedGuestChecks(leftOut.filter((entry) => !isOverridable(entry))),
  ]
}
