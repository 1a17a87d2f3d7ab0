import { randomUUID } from 'node:crypto'
import type { RunPlan, ShutdownEstimate, ShutdownProgress, ShutdownSummary } from '@steward/contracts'
import { PveError } from '@steward/pve-client'
import { clusterStopOf, hasRunEnded, isEmergency, withoutBlock, type RunRecord } from '@steward/runbooks'
import type { AutomaticShutdown } from '../../data/store/tables/ups.ts'
import type { Cluster } from '../../clusters/cluster.ts'
import { refreshUserAccess } from '../../users/access/permission-refresher.ts'
import { toAppError } from '../../runtime/app-error.ts'
import type { Clock } from '../../runtime/clock.ts'
import type { Log } from '../../runtime/log.ts'
import { tokenActor, type Actor } from '../../users/access/actor.ts'
import type { ActorTokens } from '../../changes/runs/actor-tokens.ts'
import type { RunExecutor } from '../../changes/runs/execute/run-executor.ts'
import type { RunService } from '../../changes/runs/service.ts'
import type { ShutdownReason } from './power-policy.ts'

/** A shutdown of everything that has not ended, manual or automatic. */
export type CurrentShutdown = Pick<RunRecord, 'id' | 'startedAt'> &
  Pick<ShutdownProgress, 'phase' | 'offSince'> & { isAutomatic: boolean; isCancelled: boolean; isPaused: boolean }

type Obstacle = NonNullable<AutomaticShutdown['obstacle']>
type Check = { estimate?: ShutdownEstimate; obstacle: Obstacle | null }

/** Plans, starts and cancels `cluster-shutdown` with the token of the automatic shutdown. */
export type AutomaticRuns = {
  current(cluster: string): CurrentShutdown | null
  /** The plan as a user sees it before confirming. */
  plan(actor: Actor): Promise<Pick<RunPlan, 'shutdown' | 'checks'>>
  /** null if PVE does not answer. */
  check(cluster: Cluster, automatic: AutomaticShutdown): Promise<Check | null>
  /** Replaces a shutdown that has not ended. Returns why it could not start. */
  start(cluster: Cluster, automatic: AutomaticShutdown, reason: ShutdownReason): Promise<Obstacle | 'no-answer' | null>
  cancel(cluster: Cluster, automatic: AutomaticShutdown, run: number): Promise<void>
}

type Deps = { clock: Clock; log: Log; tokens: ActorTokens; executor: RunExecutor; service: RunService }

const request = { runbook: 'cluster-shutdown', input: {} }
/** These are about a change that a user starts, and that has no token. */
const manualChecks = new Set(['sign-in'])

export function estimateOf({ stops }: ShutdownSummary): ShutdownEstimate {
  const totalOf = (key: 'expectedSec' | 'worstSec', rows = stops) => rows.reduce((sum, row) => sum + row[key], 0)
  const beforeNodes = stops.filter(({ kind }) => kind !== 'nodes')
  return {
    expectedSec: totalOf('expectedSec'),
    worstSec: totalOf('worstSec'),
    guestsSec: totalOf('expectedSec', beforeNodes),
  }
}

export const unfinishedShutdownOf = (executor: Pick<RunExecutor, 'all'>, cluster: string): RunRecord | null =>
  executor.all().findLast((run) => run.cluster === cluster && run.runbook === request.runbook && !hasRunEnded(run)) ??
  null

export function createAutomaticRuns({ clock, log, tokens, executor, service }: Deps): AutomaticRuns {
  function actorOf(cluster: Cluster, { token: user, owner }: AutomaticShutdown): Actor | null {
    const [auth, clusterView] = [tokens.authOf(cluster.record.id, user), cluster.clusterView(user)]
    if (auth?.kind !== 'token' || !clusterView) return null
    return tokenActor({ user, owner, cluster, clusterView, scope: 'all', address: 'UPS', token: auth.token })
  }

  /** Runs the work with the token's current permissions, and says why it has failed. */
  async function withToken<Result>(
    cluster: Cluster,
    automatic: AutomaticShutdown,
    work: (actor: Actor) => Promise<Result>,
  ) {
    const refused: Obstacle = { reason: 'token', detail: automatic.token }
    const auth = tokens.authOf(cluster.record.id, automatic.token)
    try {
      if (auth) await refreshUserAccess(cluster, automatic.token, cluster.api(auth), clock)
      const actor = actorOf(cluster, automatic)
      return actor ? { result: await work(actor) } : { obstacle: refused }
    } catch (error) {
      if (error instanceof PveError && error.kind === 'unauthorized') return { obstacle: refused }
      const known = toAppError(error)
      if (!known) throw error
      return known.code.endsWith('away')
        ? 'no-answer'
        : { obstacle: { reason: 'plan', detail: known.message } satisfies Obstacle }
    }
  }

  return {
    current(cluster) {
      const run = unfinishedShutdownOf(executor, cluster)
      const progress = run && clusterStopOf(run)?.progress
      if (!run || !progress) return null
      const { id, startedAt, cancelling, state } = run
      return {
        ...progress,
        id,
        startedAt,
        isAutomatic: isEmergency(run),
        isCancelled: cancelling,
        isPaused: state === 'paused',
      }
    },
    async plan(actor) {
      const { shutdown, checks } = await service.plan(actor, request)
      // What blocks a shutdown by hand today, such as a missing quorum, stops none on battery.
      const shown = checks.filter(({ id }) => !manualChecks.has(id)).map(withoutBlock)
      return { ...(shutdown && { shutdown }), checks: shown }
    },
    async check(cluster, automatic) {
      const outcome = await withToken(cluster, automatic, (actor) => service.plan(actor, request))
      if (outcome === 'no-answer') return null
      if (!('result' in outcome)) return outcome
      const {
        shutdown,
        missing: [missing],
      } = outcome.result
      const obstacle: Obstacle | null = missing
        ? { reason: 'permission', detail: `${missing.privilege}, ${missing.path}` }
        : null
      return { ...(shutdown && { estimate: estimateOf(shutdown) }), obstacle }
    },
    async start(cluster, automatic, reason) {
      const replaces = unfinishedShutdownOf(executor, cluster.record.id)?.id ?? null
      const outcome = await withToken(cluster, automatic, (actor) =>
        service.startUnattended(actor, { ...request, key: randomUUID(), replaces }),
      )
      log.warn({ cluster: cluster.record.id, reason, outcome }, 'the UPS calls for a shutdown')
      return outcome === 'no-answer' ? outcome : 'result' in outcome ? null : outcome.obstacle
    },
    async cancel(cluster, automatic, run) {
      const actor = actorOf(cluster, automatic)
      if (actor) await service.decide(actor, run, 'cancel')
    },
  }
}
