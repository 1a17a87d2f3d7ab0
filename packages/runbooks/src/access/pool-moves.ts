import { pveAct, type PveAct } from '../acts.ts'
import { block, listChecks, say, warn, type PveReader, type Step } from '../resource/index.ts'
import type { Review } from '../resource/review.ts'
import { reviewAccess, withAccessGuard } from './guard/review.ts'
import { noAccess, type AccessChange } from './model/config.ts'
import { entriesOf } from './model/evaluate.ts'
import { readAccess, readPoolMembers, seesAllAccess } from './model/read.ts'

/** `member` is a VMID or a storage. A storage may be in several pools, so it only joins or leaves one. */
export type PoolMove = { member: number | string; from: string | null; to: string | null }

export const memberPath = ({ member }: PoolMove): string =>
  `/${typeof member === 'number' ? 'vms' : 'storage'}/${member}`

function changesOf(move: PoolMove): AccessChange[] {
  const idIn = (pool: string) => ({ kind: 'pool-member', id: `${pool} ${memberPath(move)}` }) as const
  return [
    ...(move.from ? [{ ...idIn(move.from), from: {}, to: null }] : []),
    ...(move.to ? [{ ...idIn(move.to), from: null, to: {} }] : []),
  ]
}

export async function reviewMoves(moves: readonly PoolMove[], pve: PveReader): Promise<Review> {
  const config = await readAccess(pve)
  const review = await reviewAccess(moves.flatMap(changesOf), pve, config)
  const guests = moves.filter(({ member, from, to }) => typeof member === 'number' && from !== to)
  const schedules = (await pve.access.dependents()).flatMap(({ kind, id, pool, params }) =>
    listChecks(
      guests.some(({ from }) => from === pool) && warn(`${kind}-${id}`, say('pool.leaves-schedule', params)),
      guests.some(({ to }) => to === pool) && warn(`joins-${id}`, say('pool.joins-schedule', params)),
    ),
  )
  // Users who see only a part of the permissions still know their own.
  const staysVisible = (move: PoolMove) =>
    pve.may('/vms', 'VM.Audit') ||
    (move.to !== null && pve.may(`/pool/${move.to}`, 'VM.Audit')) ||
    entriesOf(config, pve.user).some(({ path, role }) => path === memberPath(move) && role !== noAccess)
  const lost = seesAllAccess(pve) ? undefined : guests.find((move) => move.from !== null && !staysVisible(move))
  return {
    ...review,
    checks: listChecks(
      lost && block('own', say('access.own-permissions', { names: memberPath(lost) })),
      schedules,
      review.checks.filter(({ id }) => !schedules.some((check) => check.id === id)),
    ),
  }
}

export function moveStep(move: PoolMove, review: Review | undefined): Step {
  const { member, from, to } = move
  async function poolNow(pve: PveReader): Promise<string | null> {
    if (typeof member === 'number') return pve.guest.pool(member)
    const pool = to ?? from ?? ''
    return (await readPoolMembers(pool, pve)).includes(memberPath(move)) ? pool : null
  }
  const isIn = (pool: string | null) => async (pve: PveReader) =>
    (await poolNow(pve)) === pool ? null : say('config.not-so', { keys: 'pool' })
  const step: Step = {
    id: 'pool',
    title: say('setting.pool-step'),
    act: moveAct(move),
    change: [{ what: 'pool', from, to }],
    isAlreadyDone: async (pve) => (await poolNow(pve)) === to,
    guard: async (pve) => ((await poolNow(pve)) === from ? null : say('config.changed')),
    verify: isIn(to),
    undo: {
      says: say('config.undo'),
      act: () => moveAct({ member, from: to, to: from }),
      verify: isIn(from),
      overwrites: {
        now: async (pve) => ({ pool: await poolNow(pve) }),
        wrote: { pool: to },
        back: () => ({ pool: from }),
      },
    },
  }
  return withAccessGuard(step, changesOf(move), review)
}

function moveAct({ member, from, to }: PoolMove): PveAct | null {
  const poolid = to ?? from
  if (poolid === null) return null
  const list = typeof member === 'number' ? 'vms' : 'storage'
  const flag = to === null ? 'delete' : from === null ? null : 'allow-move'
  const parameters: Record<string, string | boolean> = { poolid, [list]: String(member), ...(flag && { [flag]: true }) }
  return pveAct('PUT /pools', {
    parameters,
    shell: ['pveum', 'pool', 'modify', poolid, `--${list}`, String(member), ...(flag ? [`--${flag}`, '1'] : [])],
  })
}
