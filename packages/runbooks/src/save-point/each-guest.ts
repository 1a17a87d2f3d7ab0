import type { RunCheck, Said } from '@steward/contracts'
import pMap from 'p-map'
import { block, warn } from '../define-runbook.ts'
import { PveAway, ReadRefused } from '../engine/ports.ts'
import type { PveReader } from '../pve-reader.ts'
import { say } from '../say.ts'

/** This many guests are read at the same time; each needs several requests. */
const atOnce = 5

/** A check, as it is stored with a run. */
export type Remark = Omit<RunCheck, 'level' | 'command' | 'instead'>
/** A guest that the change leaves out, with the checks that are the reason. */
export type LeftOut = { vmid: number; reasons: readonly Remark[] }
export type Judged<Found> = LeftOut & { found: Found | null }

/** Reads each guest, and keeps the checks that prevent its change. `found`: null if the guest cannot be read. */
export async function judgeEach<Found>(
  vmids: readonly number[],
  pve: PveReader,
  judge: (vmid: number) => Promise<{ found: Found; checks: readonly RunCheck[] }>,
): Promise<Judged<Found>[]> {
  let offline: Promise<Map<number, string>> | undefined
  async function whyUnread(vmid: number, error: unknown): Promise<Remark> {
    if (error instanceof ReadRefused) return { id: 'exists', says: say('check.guest-missing') }
    // A node that is off must not hold up the guests of the others.
    const node = error instanceof PveAway ? (await (offline ??= guestsOffline(pve))).get(vmid) : undefined
    if (node === undefined) throw error
    return { id: 'node', says: say('template.node-offline', { node }) }
  }
  const judgeOne = (vmid: number): Promise<Judged<Found>> =>
    judge(vmid)
      .then(({ found, checks }) => ({ vmid, found, reasons: remarks(checks, 'block') }))
      .catch(async (error: unknown) => ({ vmid, found: null, reasons: [await whyUnread(vmid, error)] }))
  return pMap(new Set(vmids), judgeOne, { concurrency: atOnce })
}

/** The node of each guest whose node is not online. */
async function guestsOffline(pve: PveReader): Promise<Map<number, string>> {
  const away = (await pve.cluster.nodes()).filter(({ online }) => !online)
  const guests = await Promise.all(away.map(({ name }) => pve.node.filedGuests(name)))
  return new Map(guests.flat().map(({ vmid, node }) => [vmid, node]))
}

const isOverridable = ({ reasons }: LeftOut): boolean => reasons.every(({ overrideKey }) => overrideKey !== undefined)

/**
 * The guests that are left out, with one reason each: the first explains most of the others, as for a template. An
 * override needs all of them.
 */
export const leftOutOf = (judged: readonly Judged<unknown>[]): LeftOut[] =>
  judged
    .filter(({ reasons }) => reasons.length > 0)
    .map(({ vmid, reasons }) => {
      const fixed = reasons.find(({ overrideKey }) => overrideKey === undefined)
      return { vmid, reasons: fixed ? [fixed] : reasons }
    })

export const remarks = (checks: readonly RunCheck[], wanted: RunCheck['level']): Remark[] =>
  checks.flatMap(({ level, command: _command, instead: _instead, ...remark }) => (level === wanted ? [remark] : []))

/** Prefixes the ids of warnings with the guest's VMID, from which the plan names it. */
export const warnOf = (vmid: number, all: readonly Remark[]): RunCheck[] =>
  all.map((remark) => ({ ...remark, ...warn(`${vmid}/${remark.id}`, remark.says) }))

export const sayLeftOut = (leftOut: readonly LeftOut[]): RunCheck[] =>
  leftOut.flatMap(({ vmid, reasons }) => warnOf(vmid, reasons))

/** The checks of a change that leaves out every guest. If an override would let some take part, their reasons block. */
export function sayNoneAble(leftOut: readonly LeftOut[], says: Said): RunCheck[] {
  const overridable = leftOut.filter(isOverridable)
  if (overridable.length === 0) return [block('able', says), ...sayLeftOut(leftOut)]
  return [
    ...sayLeftOut(overridable).map((check): RunCheck => ({ ...check, level: 'block' })),
    ...sayLeftOut(leftOut.filter((one) => !isOverridable(one))),
  ]
}
