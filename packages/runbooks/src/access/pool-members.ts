import * as z from 'zod'
import { readEnabledJobs } from '../backup-job/resource.ts'
import { defineRunbook, noImpact } from '../define-runbook.ts'
import { checklist, guests, pool } from '../form/fields.ts'
import { block, listChecks, listNames, inform, say, warn, type PveReader } from '../resource/index.ts'
import type { Review } from '../resource/review.ts'
import { quorateCheck } from '../shared/quorum.ts'
import { namePattern } from './fields.ts'
import { splitCommaList } from './model/config.ts'
import { readPoolMembers } from './model/read.ts'
import { grantPermission } from './permission.ts'
import { memberPath, moveStep, reviewMoves, type PoolMove } from './pool-moves.ts'

const Input = z.object({
  poolid: pool({ given: true }),
  vms: guests({ min: 0, max: 5000, current: (settings) => splitCommaList(settings['vms']) }).optional(),
  storage: checklist({
    label: 'field.storage',
    item: namePattern,
    options: ({ storages }) => [...new Set(storages.map(({ storage }) => storage))].map((value) => ({ value })),
    current: (settings) => splitCommaList(settings['storage']),
  }).optional(),
})
type Input = z.infer<typeof Input>
type Members = { vms: number[]; storage: string[] }
type Readings = {
  present: Members
  moves: PoolMove[]
  unknown: string[]
  /** Backup jobs of the pools that guests leave. */
  jobs: string[]
  review: Review
  quorate: boolean | null
}

async function readMoves(input: Input, present: Members, pve: PveReader): Promise<PoolMove[]> {
  const had = [...present.vms, ...present.storage]
  const wanted = new Set([...(input.vms ?? present.vms), ...(input.storage ?? present.storage)])
  const moves: PoolMove[] = []
  for (const member of wanted)
    if (!had.includes(member))
      moves.push({ member, from: typeof member === 'number' ? await pve.guest.pool(member) : null, to: input.poolid })
  return [...moves, ...had.flatMap((member) => (wanted.has(member) ? [] : { member, from: input.poolid, to: null }))]
}

export const poolMembers = defineRunbook<Input, Readings>({
  id: 'pool-members',
  changes: ['pool'],
  input: Input,
  form: { title: 'access.members-form' },
  subject: ({ poolid }) => ({ kind: 'cluster', id: `pool ${poolid}` }),
  async read(input, pve) {
    const { poolid } = input
    const exists = (await pve.cluster.pools()).includes(poolid)
    const paths = exists ? (await readPoolMembers(poolid, pve)).toSorted() : []
    const idsIn = (prefix: string) =>
      [...new Set(paths)].flatMap((path) => (path.startsWith(prefix) ? path.slice(prefix.length) : []))
    const present = { vms: idsIn('/vms/').map(Number), storage: idsIn('/storage/') }
    const moves = await readMoves(input, present, pve)
    const known = new Set([
      ...(await pve.access.guests()).map(({ vmid }) => vmid),
      ...(await pve.get('/storage')).map(({ storage }) => storage),
    ])
    const jobs = pve.may('/', 'Sys.Audit') ? await readEnabledJobs(pve) : []
    return {
      present,
      moves,
      unknown: exists ? moves.flatMap(({ member, to }) => (to && !known.has(member) ? String(member) : [])) : [poolid],
      jobs: jobs.flatMap(({ id, settings }) =>
        moves.some(({ member, from }) => typeof member === 'number' && from === settings['pool']) ? id : [],
      ),
      review: await reviewMoves(moves, pve),
      quorate: await pve.cluster.quorate(),
    }
  },
  title: ({ poolid }) => say('access.members-title', { id: poolid }),
  checks(_, readings) {
    const { unknown, moves, jobs, review } = readings
    const taken = moves.flatMap(({ member, from, to }) => (from && to ? `${member} (${from})` : []))
    return listChecks(
      quorateCheck(readings),
      unknown.length > 0 && block('unknown', say('access.unknown', { names: listNames(unknown) })),
      taken.length > 0 && warn('moved', say('pool.leave-others', { names: listNames(taken) })),
      jobs.length > 0 && warn('jobs', say('setting.pool-jobs', { names: listNames(jobs) })),
      moves.length > 0 ? review.checks : inform('same', say('config.same')),
    )
  },
  compare: (_, { review }) => review.comparison,
  confirm: (_, { review }) => review.confirm,
  steps: (input, { present, moves, review }) =>
    moves.map((move) => {
      const what = typeof move.member === 'number' ? 'vms' : 'storage'
      return {
        ...moveStep(move, review),
        id: memberPath(move),
        title: say(move.to ? 'setting.pool-join' : 'setting.pool-leave', {
          name: String(move.member),
          pool: input.poolid,
        }),
        change: [{ what, from: present[what].join() || null, to: input[what]?.join() || null }],
      }
    }),
  impact: () => noImpact,
  permissions: [
    { privilege: 'Pool.Allocate', on: ({ poolid }) => `/pool/${poolid}` },
    (_, { moves }) =>
      moves.flatMap((move) => [
        grantPermission(memberPath(move)),
        ...(move.from && move.to ? [{ path: `/pool/${move.from}`, privilege: 'Pool.Allocate' }] : []),
      ]),
  ],
})
