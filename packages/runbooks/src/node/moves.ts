import type { RunCheck, TranslatableMessage } from '@steward/contracts'
import * as z from 'zod'
import { warn, type ChildRun } from '../define-runbook.ts'
import { guestMigrate } from '../guest/migrate/migrate.ts'
import { sidOf } from '../ha/cluster.ts'
import { candidatesOf } from '../ha/placement.ts'
import { readHaForPlan } from '../ha/read.ts'
import type { GuestNow, NodeNow, PveReader } from '../pve-reader.ts'
import { nullIfUnreadable } from '../reader/errors.ts'
import { nodeName } from '../shared/node/node-off.ts'
import { say } from '../say.ts'

/** The migration targets that an earlier plan has shown, by VMID. They are kept while they are possible. */
export const MigrationTargets = z.record(z.string(), nodeName)
export type MigrationTargets = Readonly<z.infer<typeof MigrationTargets>>
export const migrationTargetsOf = (moves: readonly Pick<GuestMove, 'vmid' | 'target'>[]): MigrationTargets =>
  Object.fromEntries(moves.flatMap(({ vmid, target }) => (target === null ? [] : [[vmid, target]])))

/** A guest's target, or the reason why it cannot be moved. */
export type GuestMove = { vmid: number; name: string; target: string | null; against: TranslatableMessage | null }

/**
 * Chooses for each guest the first node to which it may be migrated, with the same checks as the migration itself.
 * Nodes are tried in the order of their free memory, minus that of the guests before.
 */
export async function findMoves(
  guests: readonly GuestNow[],
  nodes: readonly NodeNow[],
  pve: PveReader,
  requested: MigrationTargets = {},
): Promise<GuestMove[]> {
  const free = new Map(nodes.map(({ name, memoryFree }) => [name, memoryFree ?? 0]))
  const candidates = guests.map((guest) => {
    const order = beginningWith(requested[guest.vmid], nodesByFreeMemory(free))
    const [first] = order
    if (first !== undefined && guest.status === 'running') free.set(first, (free.get(first) ?? 0) - guest.memory)
    return { guest, order }
  })
  return Promise.all(candidates.map(({ guest, order }) => findMove(guest, order, pve)))
}

/** In maintenance mode, a guest stays if PVE would not migrate it, or if HA's rules leave it no other node. */
export async function findHaMoves(
  managed: readonly GuestNow[],
  nodes: readonly NodeNow[],
  pve: PveReader,
): Promise<{ moving: GuestNow[]; staying: GuestMove[] }> {
  // HA waits for a lock to end, and does not move guests that are off.
  const running = managed.filter(({ status, lock }) => status === 'running' && lock === null)
  const ha = running.length > 0 && nodes.length > 0 ? await readHaForPlan(pve).catch(nullIfUnreadable) : null
  const usable = nodes.map(({ name }) => name)
  const moves = await Promise.all(
    running.map(async (guest): Promise<GuestMove[]> => {
      const allowed = ha && candidatesOf(ha, sidOf(guest), usable)
      if (allowed?.nodes.length !== 0) return findMoves([guest], nodes, pve)
      const rule = allowed.rivals[0]?.rule ?? allowed.nodeRule?.id ?? ''
      return [{ vmid: guest.vmid, name: guest.name, target: null, against: say('empty.ha-rule', { haRule: rule }) }]
    }),
  )
  const staying = moves.flat().filter(({ target }) => target === null)
  return { moving: managed.filter((guest) => !staying.some(({ vmid }) => vmid === guest.vmid)), staying }
}

const step = 4 * 1024 ** 3

/**
 * Sorts nodes by free memory. Nodes with nearly the same amount keep their order, or the plan would change with every
 * reading.
 */
export const nodesByFreeMemory = (free: ReadonlyMap<string, number>): string[] =>
  [...free]
    .toSorted(
      ([a, roomOfA], [b, roomOfB]) => Math.floor(roomOfB / step) - Math.floor(roomOfA / step) || (a < b ? -1 : 1),
    )
    .map(([name]) => name)

const beginningWith = (first: string | undefined, order: readonly string[]): readonly string[] =>
  first !== undefined && order.includes(first) ? [first, ...order.filter((name) => name !== first)] : order

/**
 * Skips reading lock files, each of which would be a call over SSH. Each migration's own plan checks its lock file
 * right before it starts.
 */
const withoutLockFiles = (pve: PveReader): PveReader => ({
  ...pve,
  guest: { ...pve.guest, lockFile: () => Promise.resolve(null) },
})

async function findMove({ vmid, name }: GuestNow, order: readonly string[], pve: PveReader): Promise<GuestMove> {
  let against: TranslatableMessage | null = null
  for (const target of order) {
    const input = { vmid, target, storage: null }
    const checks = guestMigrate.checks(input, await guestMigrate.read(input, withoutLockFiles(pve)))
    const stop = checks.find(({ level }) => level === 'block')
    if (!stop) return { vmid, name, target, against: null }
    against ??= stop.says
  }
  return { vmid, name, target: null, against: against ?? say('empty.no-node') }
}

/** The child runs for these migrations. `after` lists the child runs that have to end first. */
export const migrationRuns = (moves: readonly GuestMove[], after: readonly string[] = []): ChildRun[] =>
  moves.flatMap(({ vmid, target }) =>
    target === null
      ? []
      : [
          {
            id: String(vmid),
            runbook: 'guest-migrate' as const,
            input: { vmid, target },
            after,
            lanes: [`node/${target}`],
          },
        ],
  )

/** Guests that cannot be moved, each with its reason. */
export function unmovableGuestChecks(moves: readonly GuestMove[]): RunCheck[] {
  const staying = moves.filter(({ target }) => target === null)
  if (staying.length === 0) return []
  const names = staying.map(({ name }) => name).join(', ')
  return [
    warn('stay', say('empty.stays', { names })),
    ...staying.flatMap(({ vmid, against }) => (against ? [warn(`${vmid}/stays`, against)] : [])),
  ]
}
