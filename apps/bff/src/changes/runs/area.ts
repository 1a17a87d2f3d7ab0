import { TicketGone, type Outside, type RunRecord } from '@steward/runbooks'
import type { Database } from '../../data/store/database.ts'
import type { Seal } from '../../data/store/seal.ts'
import type { AuditLog } from '../../data/store/tables/audit.ts'
import { clusterStore } from '../../data/store/tables/clusters.ts'
import { runStore } from '../../data/store/tables/runs.ts'
import { secretStore } from '../../data/store/tables/secrets.ts'
import { versionStore } from '../../data/store/tables/versions.ts'
import type { ServerCertificate } from '../../http/certificate/service.ts'
import { trustCommand } from '../../http/certificate/trust-command.ts'
import type { PveMessages } from '../../outbound/notifications/pve-messages.ts'
import type { Registry } from '../../pve/clusters/registry.ts'
import type { Clock } from '../../runtime/clock.ts'
import type { Log } from '../../runtime/log.ts'
import { readOwnAccess } from '../../users/access/access-keeper.ts'
import type { BoardTokens } from '../../users/boards/access.ts'
import type { Sessions } from '../../users/sessions/sessions.ts'
import type { ChannelService } from '../channel/service.ts'
import { createDirectConnections } from './execute/reach.ts'
import { createRootTickets } from './execute/root-tickets.ts'
import { createRunExecutor } from './execute/run-executor.ts'
import type { Person } from './person.ts'
import { createPlanner } from './plan/plans.ts'
import { createRemovedGuests } from './removed-guests.ts'
import { createCleanUps } from './schedule/clean-ups.ts'
import { createScheduleProblems } from './schedule/schedule-problems.ts'
import { createScheduledStarts } from './schedule/scheduled-start.ts'
import { createRunSecrets } from './secrets.ts'
import { createRunService } from './service.ts'

type Deps = {
  clock: Clock
  log: Log
  database: Database
  seal: Seal
  audit: AuditLog
  sessions: Sessions
  channel: ChannelService
  outside: Outside
  certificate: ServerCertificate | null
  pveMessages: Pick<PveMessages, 'keyOf'>
  /** Both are created later. */
  registry: () => Registry
  boardTokens: () => BoardTokens
}

type Starter = Pick<RunRecord, 'id' | 'cluster' | 'user' | 'address' | 'elsewhere'>

/** The parts that plan, start and follow changes. */
export function createRuns(deps: Deps) {
  const { clock, log, database, seal, audit, sessions, channel, outside, certificate, registry } = deps
  const store = runStore(database)
  const roots = createRootTickets(clock)
  const keptSecrets = secretStore(database, seal)
  const secrets = createRunSecrets({ clock, runs: store, store: keptSecrets })
  const directConnections = createDirectConnections(clock)
  const findCluster = (id: string) => registry().find(id)
  const makePlan = createPlanner({
    versions: versionStore(database),
    clock,
    channel,
    secrets,
    directConnections,
    outside,
    store,
    keyOf: (cluster) => deps.pveMessages.keyOf(cluster),
    trustFor(url) {
      const root = certificate?.isFor(URL.parse(url)?.hostname ?? '') ? certificate.root() : null
      return root && trustCommand(root)
    },
  })
  const executor = createRunExecutor({
    clock,
    log,
    audit,
    roots,
    secrets,
    directConnections,
    channel,
    outside,
    store,
    findCluster,
    ticketOf: (cluster, user, run) =>
      sessions.ticketOf(cluster, user, run) ?? deps.boardTokens().ticketOf(cluster, user),
    releaseSignIn: (run) => sessions.release(run),
    mayBegin: createScheduledStarts({
      clock,
      sessions,
      makePlan,
      store,
      findCluster,
      async personOf(record) {
        const person = starterOf(record)
        // The person who planned it may have fewer rights now.
        await readOwnAccess(person.cluster, person.user, person.cluster.api(person.auth), clock)
        return person
      },
    }),
    startPart: (parent, part, shared) =>
      service.startPart(starterOf(parent), { ...part, shared, parent: parent.id, override: parent.overrides }),
  })
  const service = createRunService({ clock, executor, roots, sessions, makePlan, store })

  /** Parts of a larger run are started in the name of the person who started it, while their ticket is valid. */
  function starterOf({ id: run, cluster: id, user, address, elsewhere = {} }: Starter): Person {
    const cluster = registry().get(id)
    const auth = sessions.ticketOf(id, user, run)
    const clusterView = cluster.clusterView(user)
    if (!auth || !clusterView) throw new TicketGone('nobody of that name is signed in')
    return {
      user,
      address,
      cluster,
      auth,
      clusterView,
      elsewhere: (other) => starterOf({ id: run, cluster: other, user: elsewhere[other] ?? '', address, elsewhere }),
    }
  }

  const cleanUps = createCleanUps({ clock, log, store, service, executor, makePlan, starterOf })
  executor.onSettled((run) => cleanUps.note(run))

  return {
    cleanUps,
    store,
    roots,
    secrets,
    directConnections,
    executor,
    service,
    plannedTrouble: createScheduleProblems(clock, store),
    removedGuests: createRemovedGuests({
      clock,
      store,
      facts: clusterStore(database),
      pictureOf: (cluster) => findCluster(cluster)?.terminalView()?.poller.picture() ?? null,
    }),
    async forget(cluster: string) {
      await executor.forget(cluster)
      await store.forget(cluster)
      await keptSecrets.forget(cluster)
    },
    async stop() {
      await cleanUps.stop()
      await executor.stop()
      await directConnections.close()
    },
  }
}

export type Runs = ReturnType<typeof createRuns>
