import { PveError } from '@steward/pve-client'
import { errorCodeOf, errorMessageOf } from '../../runtime/app-error.ts'
import { unixSeconds, type Clock } from '../../runtime/clock.ts'
import type { Log } from '../../runtime/log.ts'
import type { createConnectionTracker } from './connection.ts'
import { brokenServiceOf } from './rounds/view-rounds.ts'
import { backoffMs, forbiddenRetryMs, refusedTokenRetryMs } from './scheduler/backoff.ts'
import type { SectionState, SectionStates } from './scheduler/section-states.ts'

/** Backs off from lists that cannot be read. The list of resources decides whether the cluster counts as connected. */
export function createListFailures(
  { cluster, clock, log }: { cluster: { id: string }; clock: Clock; log: Log },
  sections: SectionStates,
  connection: ReturnType<typeof createConnectionTracker>,
) {
  /** Why the node that was asked could not report on the cluster, if it gave a reason. */
  let brokenService: ReturnType<typeof brokenServiceOf> = null

  function connected() {
    if (connection.isUp()) return
    log.info({ cluster: cluster.id }, 'the cluster is responding')
    connection.up()
    // All other sections may be long overdue, so they are read now.
    for (const { part: section, error, failures } of sections.all())
      if (error === null || failures > 0) sections.readBy(section, clock.monotonic())
  }

  function failed(state: SectionState, error: unknown, leastMs: number) {
    const kind = error instanceof PveError ? error.kind : null
    state.failures += 1
    state.doneAtMs = null
    const waitMs =
      kind === 'forbidden' || kind === 'not-in-this-version'
        ? forbiddenRetryMs
        : kind === 'unauthorized'
          ? refusedTokenRetryMs(state.failures)
          : backoffMs(state.failures)
    state.nextAtMs = clock.monotonic() + Math.max(waitMs, leastMs)
    noteError(state, error, unixSeconds(clock))
    if (state.failures === 1)
      log.warn(
        { cluster: cluster.id, part: state.part, kind, reason: errorMessageOf(error) },
        'a section of the cluster state could not be read',
      )
    if (state.part === 'status') brokenService = brokenServiceOf(error)
    if (state.part === 'resources') connection.down(error, clock.now() + state.nextAtMs - clock.monotonic())
  }

  return { connected, failed, brokenService: () => brokenService }
}

export function noteError(state: SectionState, error: unknown, nowSec: number) {
  state.error = { code: errorCodeOf(error), message: errorMessageOf(error), since: state.error?.since ?? nowSec }
}
