import * as z from 'zod'
import { readEnabledJobs } from '../backup-job/resource.ts'
import { block, defineRunbook, listChecks, noImpact, inform, warn } from '../define-runbook.ts'
import { guest as guestField, pool as poolField } from '../form/fields.ts'
import { guestExistsCheck } from '../shared/guest/checks.ts'
import { readGuest, guestTitleParams, type GuestReadings } from '../shared/guest/read-guest.ts'
import type { Review } from '../resource/review.ts'
import { say } from '../say.ts'
import { quorateCheck } from '../shared/quorum.ts'
import { moveStep, reviewMoves } from './pool-moves.ts'

const Input = z.object({
  vmid: guestField(),
  /** The new pool. With null, the guest leaves its pool. */
  pool: poolField({ none: 'setting.no-pool', clears: true, suggest: ({ guest }) => guest?.pool ?? '' })
    .nullable()
    .optional(),
})
type Readings = GuestReadings & {
  from: string | null
  isKnown: boolean
  review?: Review
  /** Backup jobs that include the guest only through the pool that it leaves. */
  jobs: readonly string[]
}

/** Puts a guest into a pool, moves it to another one, or takes it out. */
export const guestPool = defineRunbook<z.infer<typeof Input>, Readings>({
  id: 'guest-pool',
  input: Input,
  traits: { isConfirmOptional: true },
  form: { title: 'setting.pool-form' },
  async read({ vmid, pool = null }, pve) {
    const readings = await readGuest(vmid, pve)
    const from = readings.guest && (await pve.guest.pool(vmid))
    const jobs = from !== null && from !== pool && pve.may('/', 'Sys.Audit') ? await readEnabledJobs(pve) : []
    return {
      ...readings,
      from,
      ...(readings.guest && { review: await reviewMoves([{ member: vmid, from, to: pool }], pve) }),
      isKnown: pool === null || (await pve.cluster.pools()).includes(pool),
      jobs: jobs.flatMap(({ id, settings }) => (settings['pool'] === from ? [id] : [])),
    }
  },
  title: ({ vmid, pool = null }, { guest }) =>
    say(pool === null ? 'setting.pool-leave' : 'setting.pool-join', {
      ...guestTitleParams(vmid, guest),
      pool: pool ?? '',
    }),
  checks: ({ pool = null }, readings) =>
    listChecks(
      guestExistsCheck(readings),
      quorateCheck(readings),
      !readings.isKnown && block('pool', say('setting.pool-missing', { pool: pool ?? '' })),
      readings.from === pool && inform('same', say('config.same')),
      readings.review?.checks,
      readings.jobs.length > 0 && warn('jobs', say('setting.pool-jobs', { names: readings.jobs.join(', ') })),
    ),
  compare: (_, { review }) => review?.comparison ?? [],
  confirm: (_, { review }) => review?.confirm ?? null,
  steps: ({ vmid, pool: to = null }, { from, review }) => [moveStep({ member: vmid, from, to }, review)],
  impact: () => ({ ...noImpact, says: say('setting.pool-costs') }),
  // pve-manager: PVE/API2/Pool.pm, update_pool
  permissions: [
    { privilege: 'Pool.Allocate' },
    ({ vmid, pool }, { from }) => [
      ...[...new Set([from, pool])].flatMap((other) =>
        other ? [{ path: `/pool/${other}`, privilege: 'Pool.Allocate' }] : [],
      ),
      { path: `/vms/${vmid}`, privilege: 'VM.Allocate', or: 'Permissions.Modify' },
    ],
  ],
})
